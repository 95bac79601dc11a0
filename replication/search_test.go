package replication

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
	"serasi/replication/internal/transport"
	"serasi/replication/ledger"
	"serasi/replication/voting"
	"serasi/testdata/long"
)

// These are breadth-first searches over all sequences of decisions about four members. They run the real rules: the
// ledger's, the choice of voters, the leader's changes of Raft's configuration, the follower's check of those, and the
// learner's replay. Each step is tried with all machines on, and with each one off.
//
// In the first search, people may decide at any moment, also before Raft has followed their last decision. In the second
// they wait for that, but there is a case that is transferred and reassigned, and a follower that is behind.

// A searchState is the ledger and Raft's configuration after some steps.
type searchState struct {
	rows    *rowLayer
	roster  *fsm.Roster
	learner *rowLayer // of a follower that went off at an earlier step, and has since learnt only the commands about members
	conf    raft.Configuration
	now     ledger.Time
	parent  *searchStep
}

type searchStep struct {
	name   string
	parent *searchStep
}

func (s *searchStep) String() string {
	if s == nil {
		return "founded"
	}
	return s.parent.String() + "; " + s.name
}

type search struct {
	*signers
	hasCase bool
	seen    map[string]bool
	fresh   []searchState
	faults  map[string]string // the shortest sequence for each kind
	warned  int
}

var (
	searchedMembers = []ledger.NodeID{"AAA", "BBB", "CCC", "DDD"}
	searchedCase    = ledger.ID{7}
	// oneOff is the machine that is off during a step. The first means none.
	oneOff = append([]ledger.NodeID{""}, searchedMembers...)
)

func TestSearchDecisionsWhileRaftFollowsThem(t *testing.T) { searchDecisions(t, false) }

func TestSearchDecisionsBesideACaseAndALateFollower(t *testing.T) { searchDecisions(t, true) }

func searchDecisions(t *testing.T, hasCase bool) {
	long.SkipWithRace(t)
	t.Parallel()
	maxDepth := 3
	if long.Enabled(t) {
		maxDepth = 6
	}
	s, level := newSearch(t, hasCase)
	depth := 0
	for ; len(level) > 0 && (depth < maxDepth || long.Whole()); depth++ {
		for i, from := range level {
			level[i] = searchState{} // frees its rows
			s.expand(from)
		}
		level, s.fresh = s.fresh, nil
		t.Logf("depth %d: %d states", depth+1, len(s.seen))
	}
	t.Logf("%d commands were tried, and %d decisions were warned of. The search is complete: %v", s.commands, s.warned, len(level) == 0)
	for _, kind := range slices.Sorted(maps.Keys(s.faults)) {
		t.Errorf("%s: %s", kind, s.faults[kind])
	}
}

// newSearch founds a federation of three voters, which then admits a fourth member.
func newSearch(t *testing.T, hasCase bool) (*search, []searchState) {
	signers, genesis := newSigners(t, searchedMembers[:3], searchBegins)
	s := &search{signers: signers, hasCase: hasCase, seen: map[string]bool{}, faults: map[string]string{}}
	at := searchState{rows: layerOver(nil), learner: layerOver(nil), now: searchBegins}
	must := func(entry []byte) {
		next, isAccepted := s.apply(at, "", entry)
		if !isAccepted {
			t.Fatal("the ledger refuses the start of the search")
		}
		at = next
	}
	must(genesis)
	for _, m := range at.roster.Members {
		at.conf.Servers = append(at.conf.Servers, server(m, raft.Voter))
	}
	newcomer := ledger.MemberSubject("DDD")
	must(s.command(at, "AAA", ledger.Invite, newcomer, &ledger.InviteBody{Key: [32]byte{1}, Expires: at.now.Add(time.Hour)}))
	must(s.command(at, "AAA", ledger.Activate, newcomer, &ledger.ActivateBody{Entry: s.identity("DDD", 1), Approvals: s.approvals()}))
	at.conf = change{addNonvoter, server(at.roster.Members["DDD"], raft.Nonvoter)}.applyTo(at.conf)
	at.parent, at.learner = nil, at.rows
	s.visit(at)
	first := s.fresh
	s.fresh = nil
	return s, first
}

func (s *search) fault(kind string, at searchState) {
	if s.faults[kind] == "" {
		s.faults[kind] = at.parent.String()
	}
}

func (at searchState) after(step string) searchState {
	at.parent = &searchStep{step, at.parent}
	return at
}

func (s *search) visit(at searchState) {
	for c := at.lineup("").nextChange(); s.hasCase && c != nil; c = at.lineup("").nextChange() {
		at = s.reconfigure(at, *c, "")
	}
	key := at.key()
	if s.seen[key] {
		return
	}
	s.seen[key] = true
	at.rows, at.learner = at.rows.flattened(), at.learner.flattened()
	s.fresh = append(s.fresh, at)
}

// key leaves out times, hashes and event numbers. It leaves out the learner's members too, since learn has compared them.
func (at searchState) key() string {
	var b []byte
	for _, code := range searchedMembers {
		m := at.roster.Members[code]
		if m.Standing.Out() { // no rule tells a revoked member from one that has left
			m.Standing, m.Successor = ledger.Revoked, ""
		}
		b = fmt.Append(b, uint8(m.Standing), m.Voter, m.Raft[3], m.Successor != "")
	}
	for _, v := range []ledger.View{ledger.On(at.rows), ledger.On(at.learner)} {
		custody, _ := v.Custody(searchedCase)
		open, _ := v.Handoff(custody.Open)
		b = fmt.Append(b, custody.Owner, uint8(open.Stage), open.To, ";")
	}
	byID := func(a, b raft.Server) int { return cmp.Compare(a.ID, b.ID) }
	for _, s := range slices.SortedFunc(slices.Values(at.conf.Servers), byID) {
		b = append(append(b, s.ID...), byte(s.Suffrage))
	}
	return string(b)
}

func (s *search) command(at searchState, actor ledger.NodeID, act ledger.Act, subject ledger.Subject, body ledger.Body) []byte {
	c := ledger.Command{
		Version: ledger.Version, Actor: actor, Act: act, Subject: subject, Prev: ledger.On(at.rows).HeadFor(act, subject), Body: body,
	}
	keys := at.roster.Members[actor].Sign
	return s.entry(keys[len(keys)-1].Key, c, at.now)
}

// apply gives an entry to the ledger, and to the learner if it is about members.
func (s *search) apply(from searchState, name string, entry []byte) (to searchState, isAccepted bool) {
	to = from.after(name)
	to.rows = from.rows.above()
	result, err := ledger.New(to.rows, anySignature).Apply(entry)
	if err != nil {
		s.t.Fatal(err)
	}
	if result.Refused != ledger.NotRefused {
		return from, false
	}
	to.roster = fsm.RosterOf(to.rows, 0)
	if s.hasCase && fsm.EntryAboutMembers(entry) {
		to.learner = from.learner.above()
		s.learn(to, entry)
	}
	return to, true
}

// learn gives a command to the learner, which must then have the ledger's members.
func (s *search) learn(at searchState, entry []byte) {
	learner := ledger.NewMembersOnly(at.learner, anySignature)
	if _, err := learner.Apply(entry); err != nil {
		s.t.Fatal(err)
	}
	for code, m := range at.roster.Members {
		learnt, _ := learner.Member(code)
		hasSameRole := learnt.Standing == m.Standing && learnt.Voter == m.Voter
		if !hasSameRole || learnt.Head != m.Head {
			s.fault("the learner has other members than the ledger", at)
		}
	}
}

func (s *search) try(from searchState, name string, actor ledger.NodeID, act ledger.Act, subject ledger.Subject, body ledger.Body) bool {
	to, isAccepted := s.apply(from, name, s.command(from, actor, act, subject, body))
	if isAccepted {
		s.visit(to)
	}
	return isAccepted
}

// canCommit reports whether most of Raft's voters are on, and may connect. It is the oracle, so it shares no code with the leader.
func (at searchState) canCommit(off ...ledger.NodeID) bool {
	voters, able := 0, 0
	for _, s := range at.conf.Servers {
		if s.Suffrage != raft.Voter {
			continue
		}
		voters++
		m := at.roster.Members[ledger.NodeID(s.Address)]
		mayConnect := m.Standing.MayAct() && fsm.ServerID(m.Raft) == s.ID
		if mayConnect && !slices.Contains(off, m.Code) {
			able++
		}
	}
	return 2*able > voters
}

func (at searchState) lineup(off ledger.NodeID) lineup {
	follows := func(code ledger.NodeID) bool { return code != off && at.roster.Members[code].Standing.MayAct() }
	return lineup{conf: at.conf, roster: at.roster, follows: follows}
}

func (at searchState) membersWith(standing ledger.MemberStatus) []ledger.NodeID {
	hasOther := func(code ledger.NodeID) bool { return at.roster.Members[code].Standing != standing }
	return slices.DeleteFunc(slices.Clone(searchedMembers), hasOther)
}

func (s *search) expand(from searchState) {
	active := from.membersWith(ledger.Active)
	s.followLedger(from)
	if len(active) == 0 { // a merged member still votes, because the others are suspended
		s.lapse(from, from.membersWith(ledger.Merged)[0])
		return
	}
	s.changeVoters(from, active)
	s.lapse(from, active[0])
	if s.hasCase {
		caughtUp := from.after("the follower catches up, and goes off")
		caughtUp.learner = from.rows
		s.visit(caughtUp)
		s.moveCase(from, active)
	}
	for _, code := range searchedMembers {
		s.decideAbout(from, code, active)
	}
}

// followLedger makes the leader's next change of Raft's configuration.
func (s *search) followLedger(from searchState) {
	for _, off := range oneOff {
		if c := from.lineup(off).nextChange(); c != nil && from.canCommit(off) {
			s.visit(s.reconfigure(from, *c, off))
		}
	}
	chosen := slices.DeleteFunc(from.membersWith(ledger.Active), func(code ledger.NodeID) bool { return !from.roster.Members[code].Voter })
	isSettled := from.lineup("").nextChange() == nil
	if isSettled && len(chosen) > 0 && !slices.Equal(chosen, fsm.VotersOf(from.conf)) {
		s.fault("Raft's voters do not become the ledger's", from)
	}
}

func (s *search) reconfigure(from searchState, c change, off ledger.NodeID) searchState {
	to := from.after(fmt.Sprintf("[%v, off: %q]", c, off))
	to.conf = c.applyTo(from.conf)
	if err := transport.CheckRoles(from.conf, to.conf, from.roster); err != nil {
		s.fault("a follower refuses an honest configuration", to)
	}
	if !to.canCommit(off) {
		s.fault("a change of Raft's configuration leaves no majority", to)
	}
	return to
}

// changeVoters lets the leader grow the voters or replace a suspended one, and the officers name other voters.
func (s *search) changeVoters(from searchState, active []ledger.NodeID) {
	federation, voters := ledger.FederationSubject(), from.roster.Voters()
	servers := map[ledger.NodeID]voting.Server{}
	for _, code := range searchedMembers {
		servers[code] = voting.Server{}
	}
	isVoter := func(code ledger.NodeID) bool { return slices.Contains(voters, code) }
	next := voting.Situation[ledger.NodeID]{
		Federation: voting.NewFederation(servers), Seats: int(from.roster.Realm.Seats), Voters: voters, MayExchange: true,
		Candidates: slices.DeleteFunc(slices.Clone(active), isVoter),
		Failed:     slices.DeleteFunc(from.membersWith(ledger.Suspended), func(code ledger.NodeID) bool { return !isVoter(code) }),
	}.Next()
	leader := slices.IndexFunc(active, isVoter)
	if isSettled := from.lineup("").nextChange() == nil; next != nil && leader >= 0 && isSettled {
		slices.Sort(next)
		later := from
		later.now = max(from.now, from.roster.Realm.Seated.Add(ledger.SeatCooldown))
		s.try(later, fmt.Sprint("the leader seats ", next), active[leader], ledger.Seat, federation, &ledger.SeatBody{Voters: next})
	}
	choices := [][]ledger.NodeID{active[len(active)-1:]}
	if len(active) >= voting.Fewest {
		choices = append(choices, active[:voting.Fewest])
	}
	for _, chosen := range choices {
		body := &ledger.SeatBody{Voters: chosen, Approvals: s.approvals()}
		s.try(from, fmt.Sprint("the officers seat ", chosen), active[0], ledger.Seat, federation, body)
	}
}

// lapse lets the suspensions end. Any command does that, here an anchor.
func (s *search) lapse(from searchState, actor ledger.NodeID) {
	if len(from.membersWith(ledger.Suspended)) > 0 {
		from.now = from.now.Add(ledger.SuspendedFor)
		s.try(from, "the suspensions lapse", actor, ledger.Anchor, ledger.MemberSubject(actor), &ledger.AnchorBody{})
	}
}

// moveCase takes the next steps of the one transfer, and reassigns the case.
func (s *search) moveCase(from searchState, active []ledger.NodeID) {
	v := ledger.On(from.rows)
	custody, isKnown := v.Custody(searchedCase)
	if h, isOpen := v.Handoff(custody.Open); isOpen {
		subject := ledger.HandoffOf(h.ID)
		s.try(from, "withdraw", h.From, ledger.Withdraw, subject, &ledger.StepBody{})
		s.try(from, "accept", h.To, ledger.Accept, subject, &ledger.StepBody{})
		s.try(from, "receive", h.To, ledger.Receive, subject, &ledger.StepBody{Content: h.Content})
	}
	if isKnown {
		s.reassign(from, custody, active)
		return
	}
	if len(active) < 2 || active[0] != searchedMembers[0] || active[1] != searchedMembers[1] {
		return
	}
	longest := uint32(ledger.MaxAnswerIn / time.Second)
	offer := &ledger.OfferBody{
		Kind: ledger.Transfer, To: active[1], Case: searchedCase, Content: ledger.Hash{1}, AnswerIn: longest, ArriveIn: longest,
		SealKey: from.roster.Members[active[1]].SealKey(),
	}
	s.try(from, "AAA offers the case to BBB", active[0], ledger.Offer, ledger.HandoffOf(ledger.ID{9}), offer)
}

// reassign must fail until the responsible balai has been silent for the lease, and must succeed then.
func (s *search) reassign(from searchState, custody ledger.Custody, active []ledger.NodeID) {
	i := slices.IndexFunc(active, func(code ledger.NodeID) bool { return code != custody.Owner })
	if i < 0 || active[i] == "DDD" { // three possible owners are enough
		return
	}
	to, subject := active[i], ledger.CaseOf(searchedCase)
	name, body := "reassign the case to "+string(to), &ledger.ReassignBody{To: to, Approvals: s.approvals()}
	leaseEnd := ledger.On(from.rows).Heard(custody.Owner).Add(ledger.Lease)
	if from.now < leaseEnd {
		from.now = leaseEnd.Add(-time.Minute)
		if early, isAccepted := s.apply(from, name, s.command(from, to, ledger.Reassign, subject, body)); isAccepted {
			s.fault("a case is reassigned before the lease is over", early)
		}
	}
	from.now = max(from.now, leaseEnd)
	if !s.try(from, name, to, ledger.Reassign, subject, body) {
		s.fault("a case cannot be reassigned", from)
	}
}

// decideAbout tries all that can happen to one member. Only CCC is restored and admitted again, which bounds the search.
func (s *search) decideAbout(from searchState, code ledger.NodeID, active []ledger.NodeID) {
	m, by := from.roster.Members[code], active[0]
	if by == code {
		by = active[len(active)-1]
	}
	if m.Standing.MayAct() {
		s.depart(from, code, code, ledger.Leave, &ledger.LeaveBody{})
	}
	if m.Standing == ledger.Active {
		s.depart(from, by, code, ledger.Suspend, &ledger.VerdictBody{Approvals: s.approvals()})
	}
	if isSoleVoter := m.Voter && len(from.roster.Voters()) == 1; !isSoleVoter && !m.Standing.Out() { // a node refuses that
		s.depart(from, by, code, ledger.Revoke, &ledger.VerdictBody{Approvals: s.approvals()})
		s.depart(from, by, code, ledger.Succeed, &ledger.SucceedBody{Successor: by, Approvals: s.approvals()})
	}
	if code != "CCC" || m.Raft[3] != 1 {
		return
	}
	next := s.identity(code, 2)
	s.depart(from, code, code, ledger.Renew, &ledger.RenewBody{Raft: next.Raft, TLS: next.TLS, Seal: next.Seal, Addr: next.Addr})
	s.depart(from, by, code, ledger.Activate, &ledger.ActivateBody{Entry: next, Approvals: s.approvals()})
}

// depart does what the leader does with a command that takes a member out. Unless people were warned, the others must
// be a majority afterwards, also if that member's machine is then switched off.
func (s *search) depart(from searchState, actor, code ledger.NodeID, act ledger.Act, body ledger.Body) {
	entry := s.command(from, actor, act, ledger.MemberSubject(code), body)
	applied, isAccepted := s.apply(from, fmt.Sprint(act, " ", code), entry)
	if !isAccepted {
		return
	}
	decoded, _ := ledger.DecodeEntry(entry) // the ledger has accepted it
	d, _ := departureIn(decoded.Signed)
	for _, off := range oneOff {
		if !from.canCommit(off) {
			continue
		}
		isWarned := from.lineup(off).outlookWithout(code).Stops
		before, err := s.moveVote(from, d, applied.roster, off)
		if errors.Is(err, errStillNeeded) {
			if !isWarned {
				s.fault("the leader refuses what the command has allowed", applied)
			}
			continue
		}
		to := applied
		to.conf, to.parent = before.conf, &searchStep{fmt.Sprintf("%v %s, off: %q", act, code, off), before.parent}
		goesOn := to.canCommit(off, code)
		switch {
		case goesOn:
			s.visit(to)
		case isWarned && !d.canWait:
			s.warned++
		default:
			s.fault(fmt.Sprintf("no majority is left after %v", act), to)
		}
	}
}

func (s *search) moveVote(at searchState, d departure, after *fsm.Roster, off ledger.NodeID) (searchState, error) {
	for {
		c, err := at.lineup(off).changeBefore(d, after)
		if c == nil {
			return at, err
		}
		at = s.reconfigure(at, *c, off)
		s.visit(at) // the leader may fail before it appends the command
	}
}
