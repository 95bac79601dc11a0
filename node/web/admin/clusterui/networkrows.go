package clusterui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/a-h/templ"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// fewBalai is up to how many balai in one condition have a row each, although nothing is known to be wrong with them.
const fewBalai = 6

// watchRows returns a row for each balai that needs a look. Many that need none get one row together, and a tile each.
func (v *pageRequest) watchRows(o overview) (rows, tiles []ui.WatchRow) {
	var alike []health.MemberHealth
	w := o.ClusterHealth
	needsLook := func(b health.MemberHealth) bool {
		silentPeers, _ := missingPeers(w, b)
		isAffected := o.holdsUpReferrals(b) || b.IsUnready() && b.Answers() && len(silentPeers) > 0
		return b.Condition == health.Ill || isAffected || slices.ContainsFunc(b.Findings, func(a health.Finding) bool {
			_, isShared := w.SharedIncident(b.Balai, a.Code)
			return !isShared
		})
	}
	for _, b := range w.Balais {
		if len(alike) == 0 || alike[0].Condition != b.Condition {
			alike = slices.DeleteFunc(w.Those(b.Condition), needsLook)
		}
		row := v.watchRow(o, b)
		if needsLook(b) || len(alike) <= fewBalai {
			rows = append(rows, row)
			continue
		}
		if row.Note = row.Cells[0].Text; b.Condition == health.Unstated {
			row.Note = v.T("watch.unstated")
		} else if b.IsUnready() {
			row.Note = v.T("readiness.unready")
		}
		if tiles = append(tiles, row); b.Balai == alike[0].Balai {
			rows = append(rows, v.sumRow(o, alike))
		}
	}
	return rows, tiles
}

// sumRow has the worst figures of many balai.
func (v *pageRequest) sumRow(o overview, all []health.MemberHealth) ui.WatchRow {
	row := ui.WatchRow{Name: v.N("watch.count."+string(all[0].Condition), len(all)), Cells: make([]ui.WatchCell, len(cellColumns))}
	row.IsMissing = all[0].IsMissing()
	if all[0].Condition != health.Well {
		return row
	}
	row.Note = parts.CountUnlessZero(v.PageRequest, "readiness.unready.count", sliceutil.Count(all, health.MemberHealth.IsUnready))
	carried := sliceutil.Count(all, func(b health.MemberHealth) bool { return b.Closed })
	voters := sliceutil.Count(all, func(b health.MemberHealth) bool { return b.Voter })
	disk, late, waiting, oldest := 0, 0, 0, time.Time{}
	for _, b := range all {
		waiting += o.waitingFor(b)
		disk, late = max(disk, b.Vitals.Disk), late+b.Late
		if k := b.Vitals.Backup; k != nil && !k.Proven.IsZero() && (oldest.IsZero() || k.Proven.Before(oldest)) {
			oldest = k.Proven
		}
	}
	version := groupsOf(all, func(b health.MemberHealth) string { return b.Version })[0]
	row.Kind, row.Cells = ui.Good, []ui.WatchCell{
		{Text: v.N("watch.sum.direct", len(all)-carried), Note: parts.CountUnlessZero(v.PageRequest, "watch.sum.carried", carried)},
		{Text: cmp.Or(parts.CountUnlessZero(v.PageRequest, "watch.sum.voters", voters), "–")},
		{Text: v.T("watch.follows")},
		{Text: cmp.Or(i18n.ShortDate(v.Ctx, oldest), "–"), Note: v.T("watch.sum.oldest")},
		{Text: fmt.Sprint(disk, " %"), Note: v.T("watch.sum.fullest")},
		{Text: v.T("watch.clock.right")},
		{Text: version.what, Note: parts.CountUnlessZero(v.PageRequest, "watch.sum.others", len(all)-len(version.who))},
		v.waitingCell(waiting, false),
		lateCell(late),
	}
	return row
}

var watchKinds = map[health.Severity]string{health.Grave: ui.Urgent, health.Mild: ui.Bad}

func (v *pageRequest) watchRow(o overview, b health.MemberHealth) ui.WatchRow {
	w := o.ClusterHealth
	row := ui.WatchRow{Name: b.Name, Note: b.Town, Href: paths.ClusterHealth + "/" + string(b.Balai), Days: v.strip(b.Days[max(0, len(b.Days)-30):])}
	line, ledger := v.reachCells(w, b)
	role := ui.WatchCell{Text: cmp.Or(v.WordsIf(b.Voter, "watch.voter"), "–")}
	version := ui.WatchCell{Text: cmp.Or(b.Version, "–"), Kind: watchKinds[b.Finds("version.", "release.")]}
	row.Cells = slices.Concat([]ui.WatchCell{line, role, ledger}, v.vitalCells(w, b))
	row.Cells = append(row.Cells, version, v.waitingCell(o.waitingFor(b), o.holdsUpReferrals(b)), lateCell(b.Late))
	row.IsMissing = b.IsMissing()
	needsCall := false
	switch {
	case len(b.Findings) > 0:
		row.Kind, row.Says, needsCall = watchKinds[b.Findings[0].Severity], v.faultWords(o, b), true
	case b.Planned != nil:
		row.Says = v.T("uptime.back", "when", i18n.Time(v.Ctx, b.Planned.Until))
	case b.IsMissing() && !w.CutOff:
		row.Says, needsCall = v.T("watch.unheard"), true
	case b.Condition == health.Unstated:
		row.Says = v.T("watch.unstated.more")
	case b.IsUnready():
		row.Says = v.unreadyWords(w, b)
	}
	if b.Balai == w.Balai {
		row.Note = i18n.Dotted(b.Town, v.T("network.here"))
	} else if needsCall && b.Phone != "" {
		row.Phone, row.Dial = v.T("watch.dial", "phone", b.Phone), "tel:"+format.DialNumber(b.Phone)
	}
	return row
}

// faultWords says what is wrong with a balai, and the first step unless that stands above the table.
func (v *pageRequest) faultWords(o overview, b health.MemberHealth) string {
	first := b.Findings[0]
	if first.By != o.Balai { // its words speak of "this machine"
		first.Title = v.T("watch.reports", "what", first.Title)
	}
	if b.Cause != "" { // its cell says that it is silent
		first.Title = format.Capitalize(v.Lang.Words(b.Cause.Words()))
	}
	if o.hasStepAbove(b.Balai, first.Code) {
		first.Step = ""
	}
	more := parts.CountUnlessZero(v.PageRequest, "watch.more", len(b.Findings)-1)
	if len(b.Findings) == 2 { // naming it takes no more room than counting it
		more = b.Findings[1].Title
	}
	return i18n.Sentences(first.Title, first.Step, more)
}

func (v *pageRequest) waitingCell(n int, isHeld bool) ui.WatchCell {
	cell := ui.WatchCell{Text: cmp.Or(parts.CountUnlessZero(v.PageRequest, "watch.referrals", n), "–")}
	if isHeld {
		cell.Kind = ui.Bad
	}
	return cell
}

func lateCell(n int) ui.WatchCell {
	if n == 0 {
		return ui.WatchCell{Text: "0"}
	}
	return ui.WatchCell{Text: fmt.Sprint(n), Kind: ui.Bad}
}

// reachCells say how a balai is reached, and whether it follows the ledger.
func (v *pageRequest) reachCells(w health.ClusterHealth, b health.MemberHealth) (line, ledger ui.WatchCell) {
	ledger = ui.WatchCell{Text: v.T("watch.follows"), Kind: watchKinds[b.Finds("ledger.", "peer.torn", "peer.odd", "version.old", "node.")]}
	lineFault := b.Finds("peer.silent", "peer.unreached", "wan.", "network.", "address.lost", "member.")
	line = ui.WatchCell{Text: v.T("watch.direct"), Kind: watchKinds[lineFault]}
	if ledger.Kind != "" {
		ledger.Text = v.T("watch.behind")
	}
	switch {
	case !b.Answers():
		ledger.Text = "–"
		line.Kind, line.Text = v.absenceTag(b)
		if b.IsMissing() && !b.Heard.IsZero() {
			line.Note = v.T("watch.for", "span", v.howLong(domain.Since(w.At, b.Heard)))
		}
	case line.Kind != "":
		line.Text = v.T("watch.broken")
		if w.CutOff && ledger.Kind == "" { // it cannot know what it lacks
			ledger.Text = "–"
		}
	case len(b.Relays) > 0:
		line.Text = v.T("watch.through", "balai", namesIn(w, b.Relays...))
	}
	return line, ledger
}

// absenceTag marks a server that does not answer. It is empty for one that does.
func (v *pageRequest) absenceTag(b health.MemberHealth) (kind, text string) {
	switch {
	case b.IsDown():
		return ui.Urgent, v.T("watch.silent")
	case b.IsMissing():
		return ui.Bad, v.T("watch.silent")
	case !b.Answers():
		return ui.Plain, v.T("uptime.off")
	}
	return "", ""
}

// vitalCells are backup, disk and clock. Of a silent balai only the backup is still true.
func (v *pageRequest) vitalCells(w health.ClusterHealth, b health.MemberHealth) []ui.WatchCell {
	backup, disk, clock := ui.WatchCell{Text: "–"}, ui.WatchCell{Text: "–"}, ui.WatchCell{Text: "–"}
	x := b.Vitals
	if x == nil {
		return []ui.WatchCell{backup, disk, clock}
	}
	if k := x.Backup; k != nil {
		backup = ui.WatchCell{Text: cmp.Or(i18n.ShortDate(v.Ctx, k.Proven), v.T("watch.unproven")), Note: v.T("watch.unkept"), Kind: watchKinds[b.Finds("backup.", "keeper.")]}
		if k.Made.IsZero() {
			backup.Text = v.T("watch.never")
		}
		if backupPeers := k.Whole(); len(backupPeers) > 0 {
			backup.Note = v.T("watch.kept", "balai", namesIn(w, backupPeers...))
		}
	}
	if b.Answers() {
		disk = ui.WatchCell{Text: fmt.Sprint(x.Disk, " %"), Kind: watchKinds[b.Finds("disk.", "store.")]}
	}
	if kind := watchKinds[b.Finds("disk.slow")]; kind != "" && b.Answers() { // a marked percentage would read as a full disk
		disk = ui.WatchCell{Text: v.T("watch.disk.slow"), Note: disk.Text, Kind: kind}
	}
	return []ui.WatchCell{backup, disk, v.clockCell(b)}
}

// clockCell never calls a clock right that has a finding. A small measured difference does not rule one out:
// the clock may be moved by a setting, or be refused by the ledger.
func (v *pageRequest) clockCell(b health.MemberHealth) ui.WatchCell {
	cell := ui.WatchCell{Text: "–", Kind: watchKinds[b.Finds("clock.")]}
	var ahead time.Duration
	isMeasured := b.Vitals.Clock != nil && b.Answers()
	if isMeasured {
		ahead = time.Duration(*b.Vitals.Clock) * time.Second
	}
	switch {
	case ahead > 30*time.Second:
		cell.Text = "+" + v.howLong(ahead)
	case ahead < -30*time.Second:
		cell.Text = "−" + v.howLong(-ahead)
	case cell.Kind != "":
		cell.Text = v.T("watch.clock.doubted")
	case isMeasured:
		cell.Text = v.T("watch.clock.right")
	}
	return cell
}

func (v *pageRequest) howLong(d time.Duration) string {
	switch {
	case d < time.Minute:
		return v.T("watch.seconds")
	case d < 2*time.Hour:
		return v.N("watch.minutes", int(d.Round(time.Minute).Minutes()))
	case d < 48*time.Hour:
		return v.N("watch.hours", int(d.Hours()))
	}
	return v.N("watch.days", int(d.Hours()/24))
}

func (v *pageRequest) strip(days string) templ.Component {
	count := func(letter rune) int { return strings.Count(days, string(letter)) }
	well, ailing, ill := count(health.DayWell), count(health.DayAiling), count(health.DayIll)
	unknown := len(days) - well - ailing - ill
	return ui.Strip(days, v.T("watch.strip", "all", len(days), "well", well, "ailing", ailing, "ill", ill, "unknown", unknown))
}

func namesIn(w health.ClusterHealth, codes ...domain.BalaiCode) string {
	return strings.Join(sliceutil.Map(codes, func(code domain.BalaiCode) string {
		b, _ := w.Of(code)
		return b.Name
	}), ", ")
}

// A balaiGroup is the balai of which the same is true.
type balaiGroup struct {
	what string
	who  []domain.BalaiCode
}

// groupsOf sorts balai by what is true of them, the largest group first.
func groupsOf(all []health.MemberHealth, what func(health.MemberHealth) string) (groups []balaiGroup) {
	for _, b := range all {
		i := slices.IndexFunc(groups, func(g balaiGroup) bool { return g.what == what(b) })
		if i < 0 {
			i, groups = len(groups), append(groups, balaiGroup{what: what(b)})
		}
		groups[i].who = append(groups[i].who, b.Balai)
	}
	slices.SortStableFunc(groups, func(a, b balaiGroup) int { return len(b.who) - len(a.who) })
	return groups
}

// versionGroups says who runs what. While this node holds a signed release that not all run, it says how far each is with that.
func (v *pageRequest) versionGroups(w health.ClusterHealth) (title string, groups []balaiGroup) {
	release := func(b health.MemberHealth) health.Release {
		if b.Vitals == nil || b.Vitals.Release == nil {
			return health.Release{}
		}
		return *b.Vitals.Release
	}
	here, _ := w.Of(w.Balai)
	next := cmp.Or(release(here).Fetched, release(here).Running)
	if next == "" || !slices.ContainsFunc(w.Balais, func(b health.MemberHealth) bool { return b.Version != next }) {
		return v.T("watch.column.version"), groupsOf(w.Balais, func(b health.MemberHealth) string { return cmp.Or(b.Version, v.T("console.unknown")) })
	}
	return v.T("watch.release", "version", next), groupsOf(w.Balais, func(b health.MemberHealth) string {
		switch next {
		case b.Version, release(b).Running:
			return v.T("watch.release.running")
		case release(b).Failed:
			return v.T("watch.release.failed")
		case release(b).Fetched:
			if release(b).Night.Installs() {
				return v.T("watch.release.night")
			}
			return v.T("watch.release.fetched")
		}
		return v.T("watch.release.lacking")
	})
}

func relayGroups(w health.ClusterHealth) []balaiGroup {
	carried := slices.DeleteFunc(slices.Clone(w.Balais), func(b health.MemberHealth) bool { return len(b.Relays) == 0 })
	return groupsOf(carried, func(b health.MemberHealth) string { return namesIn(w, b.Relays[0]) })
}

// watchedFacts are all figures of one balai.
func (v *pageRequest) watchedFacts(o overview, b health.MemberHealth) []ui.Fact {
	var all parts.Facts
	w := o.ClusterHealth
	when := func(id string, t time.Time) { all.Add(v.T(id), i18n.Time(v.Ctx, t)) }
	for i, c := range v.watchRow(o, b).Cells {
		all.Add(v.columnTitles(cellColumns)[i+1], i18n.Dotted(c.Text, c.Note))
	}
	all.Add(v.T("uptime.hours"), v.planWords(b.Plan, w.At))
	all.Add(v.T("watch.carriers"), namesIn(w, b.Relays...))
	all.Add(v.T("console.address"), b.Address)
	event := fmt.Sprint(b.Event)
	if !b.EventAt.IsZero() {
		event = v.T("watch.event.asof", "event", event, "when", i18n.Time(v.Ctx, b.EventAt))
	}
	all.Add(v.T("console.event"), event)
	when("console.heard", b.Heard)
	if b.RoundTrip > 0 {
		all.Add(v.T("console.trip"), fmt.Sprintf("%.0f ms", max(1, b.RoundTrip*1000)))
	}
	when("watch.stated", b.Stated)
	if x := b.Vitals; x != nil {
		all.Add(v.T("watch.free"), i18n.Of(v.Ctx).Number(float64(x.FreeMB)/1000, 1)+" GB")
		when("watch.outbox", x.Outbox)
		when("watch.courier", x.Courier)
		when("watch.certificate", x.Certificate)
		when("watch.certificate.public", x.PublicCertificate)
		when("watch.authority", x.Authority)
		when("console.backup.last", backupOf(b).Made)
		all = append(all, v.backupPeerFacts(w, b)...)
	}
	return all
}
