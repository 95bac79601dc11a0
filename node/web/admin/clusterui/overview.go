package clusterui

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// An overview is the state of all balai, with what waits at this one and what to do first.
type overview struct {
	health.ClusterHealth
	own     health.MemberHealth
	waiting map[domain.BalaiCode]waitingReferrals // nil if they could not be read
	first   health.HealthIncident                 // its step stands at the top; zero if none does
}

// waitingReferrals are the referrals of this balai that wait for one other.
type waitingReferrals struct {
	unsent int // the ledger does not have them yet
	held   int // by an outage
}

// waitingFor counts the referrals of all balai that wait for one.
func (o overview) waitingFor(b health.MemberHealth) int { return b.Waiting + o.waiting[b.Balai].unsent }

func (o overview) holdsUpReferrals(b health.MemberHealth) bool {
	return o.waiting[b.Balai].held > 0 || !b.Answers() && b.Waiting > 0
}

func (v *pageRequest) overviewOf(w health.ClusterHealth) overview {
	o := overview{ClusterHealth: w}
	o.own, _ = w.Of(w.Balai)
	var err error
	if o.waiting, err = v.countWaiting(); err != nil { // the page is needed most when the database fails
		v.Log.Warn("the health page cannot count the open handoffs", "request", v.RequestID, "err", err)
	}
	switch {
	case w.CutOff:
		o.first, _ = domain.First(w.Incidents, func(x health.HealthIncident) bool { return slices.Contains(x.Balais, w.Balai) })
	case len(w.Incidents) > 0 && !o.lacksMajority():
		o.first = w.Incidents[0]
	}
	return o
}

func (v *pageRequest) countWaiting() (map[domain.BalaiCode]waitingReferrals, error) {
	if v.OpenHandoffs == nil {
		return nil, nil
	}
	const longestPage = 100
	counts := map[domain.BalaiCode]waitingReferrals{}
	for cursor := ""; ; {
		page, err := v.OpenHandoffs.OpenHandoffs(v.Ctx, v.By, cursor, longestPage)
		if err != nil {
			return nil, err
		}
		for _, h := range page.Items {
			n := counts[h.Balai]
			if h.Stage == "queued" {
				n.unsent++
			}
			if h.Outage.Cause != "" {
				n.held++
			}
			counts[h.Balai] = n
		}
		if cursor = page.Next; cursor == "" {
			return counts, nil
		}
	}
}

const (
	codeNoMajority = "quorum.lost"
	codeFewVoters  = "quorum.thin"
	codeSilent     = "peer.silent"
	codeOldBackup  = "backup.old"
)

func (o overview) lacksMajority() bool {
	return slices.ContainsFunc(o.Federation, func(a health.Finding) bool { return a.Code == codeNoMajority })
}

func (o overview) votersNeeded() int { return o.Group.Voters/2 + 1 }

// isStopped reports whether no step of a referral can be decided, as far as this node knows.
func (o overview) isStopped() bool {
	stopsAll := func(a health.Finding) bool { return a.Severity == health.Grave && a.Code != codeFewVoters }
	return o.CutOff || o.leader() == "" || slices.ContainsFunc(o.Federation, stopsAll)
}

// leader is empty while there is none, and while too few voters answer for the last one to go on.
func (o overview) leader() domain.BalaiCode {
	if o.Group == nil || o.answeringVoters() < o.votersNeeded() {
		return ""
	}
	if b, _ := o.Of(o.Group.Leader); !b.Answers() {
		return ""
	}
	return o.Group.Leader
}

// answeringVoters counts by the rows of the table, so that the two never differ.
func (o overview) answeringVoters() int {
	return sliceutil.Count(o.Balais, func(b health.MemberHealth) bool { return b.Voter && b.Answers() })
}

func (o overview) isPausedAsPlanned() bool {
	isNow := func(p health.TimeSpan) bool { return !p.From.After(o.At) && p.Until.After(o.At) }
	return slices.ContainsFunc(o.Pauses, isNow) && len(o.Federation) == 0 && !o.CutOff
}

// heading says whether referrals go on. A critical fault of this server comes first, because it may stop casework too.
func (v *pageRequest) heading(o overview) (heading, lead string) {
	asOf := v.T("watch.asof", "when", i18n.Time(v.Ctx, o.At))
	isUnfit := func(b health.MemberHealth) bool { return !b.Answers() || b.Condition == health.Ill }
	switch unfit := sliceutil.Count(o.Balais, isUnfit); {
	case !o.Left.IsZero() && o.own.Condition != health.Ill:
		return o.Title, v.T("watch.left", "when", i18n.Time(v.Ctx, o.Left))
	case o.Group == nil, o.own.Condition == health.Ill && !o.CutOff:
		return v.conditionHeading(o.own), asOf
	case o.isStopped() && o.isPausedAsPlanned():
		return v.T("watch.flow.paused"), i18n.Sentences(v.T("watch.flow.local"), asOf)
	case o.CutOff:
		return v.T("watch.flow.waits"), i18n.Sentences(o.Title, asOf)
	case o.isStopped():
		return v.T("watch.flow.waits"), i18n.Sentences(v.T("watch.flow.local"), asOf)
	case unfit > 0:
		return v.N("watch.flow.partly", unfit), i18n.Sentences(o.Title, asOf)
	}
	return v.T("watch.flow.on"), i18n.Sentences(o.Title, asOf)
}

// keyFacts are the voters, the leader, and the referrals that an outage holds up.
func (v *pageRequest) keyFacts(o overview) (facts []ui.Fact) {
	if g := o.Group; g != nil {
		answering := o.answeringVoters()
		voters := v.T("watch.voters", "have", answering, "all", g.Voters, "need", o.votersNeeded())
		if unable := answering - g.Reachable; unable > 0 {
			voters = v.T("watch.voters.unable", "have", answering, "all", g.Voters, "unable", unable, "need", o.votersNeeded())
		}
		leader := v.T("watch.leader.none")
		if o.leader() != "" {
			leader = namesIn(o.ClusterHealth, o.leader())
		}
		facts = append(facts, ui.Fact{Label: v.T("watch.voters.who"), Value: voters}, ui.Fact{Label: v.T("console.leader"), Value: leader})
		for _, p := range membership.Promotions(g.NextVoters) {
			next := v.T("watch.voters.next.when", "balai", namesIn(o.ClusterHealth, p.Balais...), "when", i18n.Time(v.Ctx, p.At))
			facts = append(facts, ui.Fact{Label: v.T("watch.voters.next"), Value: next})
		}
	}
	held := 0
	for _, n := range o.waiting {
		held += n.held
	}
	switch label := v.T("watch.held"); {
	case o.waiting == nil:
		return append(facts, ui.Fact{Label: label, Value: v.T("console.unknown")})
	case held > 0:
		return append(facts, ui.Fact{Label: label, Value: v.N("watch.held.count", held), Href: paths.OpenHandoffs})
	default:
		return append(facts, ui.Fact{Label: label, Value: v.T("watch.held.none")})
	}
}

// otherFaults are those of the whole federation that the top of the page does not state. The rows have the phone numbers.
func (o overview) otherFaults() (faults []health.Finding) {
	for _, a := range o.Federation {
		isStated := a.Code == codeNoMajority || a.Code == codeFewVoters && len(o.Incidents) > 0
		if !isStated {
			a.Silent = nil
			faults = append(faults, a)
		}
	}
	return faults
}

// isAtTop reports whether the panel at the top has the step for an incident.
func (o overview) isAtTop(x health.HealthIncident) bool {
	isFirst := x.Code == o.first.Code && slices.Equal(x.Balais, o.first.Balais)
	return isFirst || x.Code == codeSilent && o.lacksMajority()
}

// otherIncidents are those of several balai that need a notice of their own.
func (o overview) otherIncidents() []health.HealthIncident {
	return sliceutil.Filter(o.Incidents, func(x health.HealthIncident) bool { return len(x.Balais) > 1 && !o.isAtTop(x) })
}

// hasStepAbove reports whether the step for a fault of a balai stands above the table.
func (o overview) hasStepAbove(balai domain.BalaiCode, code string) bool {
	return slices.ContainsFunc(o.Incidents, func(x health.HealthIncident) bool {
		return x.Code == code && slices.Contains(x.Balais, balai) && (len(x.Balais) > 1 || o.isAtTop(x))
	})
}

// firstStepWords say whose server the first step is about, and who must take it. Only step is set large.
func (v *pageRequest) firstStepWords(o overview) (title, step, more string) {
	x := o.first
	step, more = firstSentence(v.stepFor(o, x))
	if x.Code != codeSilent { // the headline names no other fault
		more = strings.TrimSpace(more + " " + v.T("watch.todo.fault", "fault", x.Title))
	}
	switch {
	case len(x.Balais) > 1:
		title = v.N("watch.todo.servers", len(x.Balais))
	case x.Balais[0] == o.Balai:
		title = v.T("watch.todo.own")
	default:
		title = v.T("watch.todo.server", "balai", namesIn(o.ClusterHealth, x.Balais...))
	}
	return title, step, more
}

// stepFor keeps the reader from taking a step here that another balai's server needs.
func (v *pageRequest) stepFor(o overview, x health.HealthIncident) string {
	if o.isForOtherAdmins(x) {
		return v.T("watch.todo.there", "step", x.Step)
	}
	return x.Step
}

// isForOtherAdmins reports whether the step for an incident must be taken on servers of other balai.
func (o overview) isForOtherAdmins(x health.HealthIncident) bool {
	b, _ := o.Of(x.Balais[0])
	a, _ := domain.First(b.Findings, func(a health.Finding) bool { return a.Code == x.Code })
	isItsOwnFault := a.By == b.Balai || a.Code == codeOldBackup // this node sees a missing backup before that balai reports it
	return isItsOwnFault && !slices.Contains(x.Balais, o.Balai)
}

// firstSentence divides a step, because only its beginning is set large.
func firstSentence(step string) (first, rest string) {
	first, rest, isLonger := strings.Cut(step, ". ")
	if isLonger {
		first += "."
	}
	return first, rest
}

// outagePattern is what the servers of the largest outage have in common.
func (o overview) outagePattern() []string {
	x, _ := domain.First(o.Incidents, func(x health.HealthIncident) bool { return x.Code == codeSilent })
	return x.Shared
}

// missingPeers are the backup peers of a balai that do not answer, and those that have no whole copy.
func missingPeers(w health.ClusterHealth, b health.MemberHealth) (silent, empty []domain.BalaiCode) {
	for _, k := range backupOf(b).BackupPeers {
		if peer, _ := w.Of(k.Balai); peer.IsMissing() {
			silent = append(silent, k.Balai)
		} else if !k.Whole {
			empty = append(empty, k.Balai)
		}
	}
	return silent, empty
}

// unreadyWords names a backup peer that is missing, because the balai itself may have nothing to fix.
func (v *pageRequest) unreadyWords(w health.ClusterHealth, b health.MemberHealth) string {
	silent, empty := missingPeers(w, b)
	if len(silent)+len(empty) == 0 {
		return v.T("readiness.unready.more")
	}
	sentences := []string{v.T("readiness.unready")}
	for _, peer := range silent {
		sentences = append(sentences, v.T("watch.unready.silent", "balai", namesIn(w, peer)))
	}
	for _, peer := range empty {
		sentences = append(sentences, v.T("watch.unready.empty", "balai", namesIn(w, peer)))
	}
	return i18n.Sentences(sentences...)
}

func backupOf(b health.MemberHealth) *health.StatedBackup {
	if b.Vitals == nil {
		return &health.StatedBackup{}
	}
	return cmp.Or(b.Vitals.Backup, &health.StatedBackup{})
}

// backupPeerFacts say how far the copy of a balai is at each of its backup peers.
func (v *pageRequest) backupPeerFacts(w health.ClusterHealth, b health.MemberHealth) []ui.Fact {
	return sliceutil.Map(backupOf(b).BackupPeers, func(k health.StatedBackupPeer) ui.Fact {
		state := v.T("watch.keeper.level")
		switch peer, _ := w.Of(k.Balai); {
		case !k.Whole:
			state = v.T("watch.keeper.none")
		case !k.Lacks.IsZero():
			state = v.T("watch.keeper.behind", "when", i18n.Time(v.Ctx, k.Lacks))
		case !peer.Answers():
			state = v.T("watch.silent")
		}
		return ui.Fact{Label: v.T("watch.keeper", "balai", namesIn(w, k.Balai)), Value: state}
	})
}
