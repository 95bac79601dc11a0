package datarightsui

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/datarights"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

func (v *pageRequest) kind(k feature.SubjectNoticeKind) string {
	return i18n.Code(v.Ctx, "wish.kind", string(k))
}

func (v *pageRequest) day(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return v.Day(v.DayOf(t))
}

// origin says where and when the person spoke.
func (v *pageRequest) origin(w datarights.SubjectNotice) string {
	switch {
	case !w.Heard:
		return i18n.Dotted(w.Number, v.T("wish.here", "day", v.day(w.At)))
	case w.From == "":
		return i18n.Dotted(w.Number, v.T("wish.from.unnamed", "day", v.day(w.At)))
	}
	return i18n.Dotted(w.Number, v.T("wish.from", "balai", v.SpokenBalai(w.From), "day", v.day(w.At)))
}

func (v *pageRequest) holderName(code domain.BalaiCode, isPartner bool, name string) string {
	switch {
	case isPartner:
		return cmp.Or(name, v.T("wish.somepartner"))
	case code == "":
		return v.T("wish.somebalai")
	}
	return v.BalaiName(code)
}

func (v *pageRequest) nameOf(l datarights.RecipientStatus) string {
	return v.holderName(l.Holder, l.IsPartner, l.Name)
}

func (v *pageRequest) ways(ways []string) string {
	var all []string
	for _, way := range ways {
		if !i18n.Has(v.Ctx, "wish.way."+way) { // of a later feature, or a later release
			way = "other"
		}
		all = append(all, i18n.Code(v.Ctx, "wish.way", way))
	}
	return i18n.Dotted(slices.Compact(all)...)
}

// holds says what a holder has, and from whom.
func (v *pageRequest) holds(l datarights.RecipientStatus) string {
	if l.Via == "" {
		return v.ways(l.Ways)
	}
	return i18n.Dotted(v.ways(l.Ways), v.T("wish.via", "balai", v.SpokenBalai(l.Via)))
}

// state is in the words of the kind, once it is done.
func (v *pageRequest) state(k feature.SubjectNoticeKind, o datarights.Outcome) string {
	if o.State == datarights.Done {
		return i18n.Code(v.Ctx, "wish.done", string(k))
	}
	return i18n.Code(v.Ctx, "wish.state", o.State)
}

func (v *pageRequest) lineState(k feature.SubjectNoticeKind, l datarights.RecipientStatus) string {
	if l.OnlyHide {
		k = feature.Hide
	}
	return v.state(k, l.Outcome)
}

// why is what stands below a state: the ground of a refusal and who gave it, or the end of the backups.
func (v *pageRequest) why(o datarights.Outcome) string {
	switch {
	case o.State == datarights.Refused && o.By != "":
		return i18n.Sentences(i18n.Code(v.Ctx, "wish.ground", o.Ground), v.T("wish.decider")+": "+i18n.Code(v.Ctx, "role", string(o.By))+".")
	case o.State == datarights.Refused:
		return i18n.Code(v.Ctx, "wish.ground", o.Ground)
	case o.State == datarights.Withheld:
		return v.T("wish.withheld.why")
	case o.State == datarights.Recalled:
		return v.T("wish.recalled.why")
	case !o.BackupsEnd.IsZero():
		return v.T("wish.backups", "day", v.day(o.BackupsEnd))
	}
	return ""
}

func (v *pageRequest) due(line *ui.LineProps, due time.Time) {
	if line.WhenNote = v.T("wish.due", "day", i18n.ShortDate(v.Ctx, due)); due.Before(v.Now()) {
		line.Late, line.Tag, line.TagKind = true, v.T("privacy.late"), ui.Bad
	}
}

func openLines(w datarights.SubjectNotice) int {
	return len(slices.DeleteFunc(slices.Clone(w.Lines), func(l datarights.RecipientStatus) bool { return !l.IsOpen() }))
}

func (v *pageRequest) since(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return v.T("wish.since", "day", i18n.ShortDate(v.Ctx, t))
}

func (v *pageRequest) noticeLine(w datarights.SubjectNotice) ui.LineProps {
	line := ui.LineProps{Href: noticePath(w.ID), What: v.origin(w), When: v.T("wish.view.ended")}
	toWrite := slices.ContainsFunc(w.Lines, func(l datarights.RecipientStatus) bool { return l.State == datarights.ToWrite && l.Via == "" })
	refused := slices.ContainsFunc(w.Lines, func(l datarights.RecipientStatus) bool { return l.State == datarights.Refused })
	switch {
	case w.State == datarights.Waiting && v.May(domain.KeepPrivacy):
		line.When, line.Act = v.state(w.Kind, w.Outcome), ui.GoTo(line.Href, v.T("today.act.wish decide"))
	case w.State != datarights.Done && w.State != datarights.Nothing:
		line.When = v.state(w.Kind, w.Outcome)
	case w.Unseen:
		line.When = v.T("wish.unseen")
	case toWrite:
		line.When = v.T("wish.state.to write")
	case openLines(w) > 0:
		line.When = i18n.N(v.Ctx, "wish.open", openLines(w))
	case refused:
		line.When = v.T("wish.somerefused")
	}
	if due := w.Deadline(); !due.IsZero() {
		v.due(&line, due)
	}
	return line
}

func letterPath(w datarights.SubjectNotice, l datarights.RecipientStatus) string {
	return noticePath(w.ID) + "/surat/" + string(l.Holder)
}

// isOurLetter reports whether the visitor can write to the holder of a line, or note its answer.
func (v *pageRequest) isOurLetter(l datarights.RecipientStatus) bool {
	return l.ByLetter && l.Via == "" && l.Holder != "" && l.State != datarights.Withheld && l.State != datarights.Dropped && v.May(domain.KeepPrivacy)
}

func (v *pageRequest) holderLine(w datarights.SubjectNotice, l datarights.RecipientStatus) ui.LineProps {
	line := ui.LineProps{What: v.holds(l), When: v.lineState(w.Kind, l), WhenNote: i18n.ShortDate(v.Ctx, l.Decided)}
	if l.IsOpen() {
		v.due(&line, l.Due)
	}
	if v.isOurLetter(l) {
		line.Href = letterPath(w, l)
	}
	return line
}

func (v *pageRequest) newsFacts(n datarights.News) (facts []ui.Fact) {
	for _, c := range n.Claims {
		value := i18n.Dotted(letter.ClaimRow(c.Kind, c.Value).Value, i18n.Code(v.Ctx, "standing", string(c.Standing)), c.Source)
		facts = append(facts, ui.Fact{Label: i18n.Code(v.Ctx, "claim", string(c.Kind)), Value: value})
	}
	if !slices.ContainsFunc(n.Claims,
		func(c domain.IdentityDetail) bool { return c.Kind == domain.DetailName || c.Kind == domain.DetailBorn }) {
		facts = append(facts, ui.Fact{Label: v.T("wish.right.initials"), Value: n.Initials}, ui.Fact{Label: v.T("wish.right.age"), Value: n.AgeBand})
	}
	if n.Died != "" {
		facts = append(facts, ui.Fact{Label: v.T("wish.right.died"), Value: v.Day(n.Died)})
	}
	return slices.DeleteFunc(facts, func(f ui.Fact) bool { return f.Value == "" })
}

// asked says what is to be decided, and what a yes does here.
func (v *pageRequest) asked(w datarights.NoticeView) (question, more string) {
	switch question = i18n.Code(v.Ctx, "wish.question", string(w.Kind)); {
	case w.Kind != feature.Erasure:
		return question, i18n.Code(v.Ctx, "wish.asks", string(w.Kind))
	case w.InCare:
		return v.T("wish.question.incare"), v.T("wish.asks.incare")
	case w.HasCase:
		return question, v.T("wish.asks.erasure")
	}
	return question, v.T("wish.asks.things")
}

// carryOut is the button of a yes, for those who may press it.
func (v *pageRequest) carryOut(w datarights.NoticeView, filled bool) []ui.Act {
	if !v.mayCarryOut(w) {
		return nil
	}
	yes := ui.PostTo(noticePath(w.ID), i18n.Code(v.Ctx, "wish.do", string(w.Kind)))
	if filled {
		yes = yes.Filled()
	}
	return []ui.Act{yes}
}

// effect says what has happened here by itself.
func (v *pageRequest) effect(w datarights.NoticeView) string {
	switch {
	case w.Kind == feature.InError || w.Kind == feature.Reinstated:
	case !w.HasCase && w.Kind != feature.Hide:
		return i18n.Code(v.Ctx, "wish.effect.thing", string(w.Kind))
	case w.Kind == feature.Died || w.Kind == feature.Alive:
		return v.T("wish.effect.disagree")
	case w.Kind == feature.Hide && w.HasCase && !w.InCare && !w.Secret: // it ended here
		return v.T("wish.effect.restriction")
	case w.InCare && w.Kind != feature.Withdrawal:
		return i18n.Code(v.Ctx, "wish.effect.incare", string(w.Kind))
	}
	return i18n.Code(v.Ctx, "wish.effect", string(w.Kind))
}

func (v *pageRequest) mayCarryOut(w datarights.NoticeView) bool {
	return v.May(domain.KeepPrivacy) && !w.NeedsGrant && (w.Kind != feature.Erasure || v.May(domain.Erase) && !w.InCare)
}

func (v *pageRequest) links(w datarights.NoticeView) (links []ui.NavItem) {
	if w.HasCase && v.May(domain.KeepPrivacy) {
		links = append(links, ui.NavItem{Href: "/kasus/" + string(w.Case) + "/privasi", Label: v.T("privacy.case")})
	}
	if w.Erasure != "" {
		links = append(links, ui.NavItem{Href: "/privasi/hapus/" + w.Erasure, Label: v.T("erase.title")})
	}
	for _, t := range w.Things {
		if t.Path != "" && (w.Kind != feature.Erasure || w.State != datarights.Done) {
			links = append(links, ui.NavItem{Href: t.Path, Label: v.ways([]string{t.Way})})
		}
	}
	return append(links, ui.NavItem{Href: listPath, Label: v.T("wish.all")})
}

// summary is what the person reads first on their sheet, beginning with the answer.
func (v *pageRequest) summary(s datarights.NoticeSheet) []string {
	said := []string{v.T("wish.answered")}
	if s.Open > 0 {
		said = []string{i18n.N(v.Ctx, "wish.sheet.open", s.Open), v.T("wish.sheet.again")}
	}
	if s.Refusals > 0 {
		said = append(said, i18n.N(v.Ctx, "wish.sheet.refusals", s.Refusals))
	}
	if !s.BackupsEnd.IsZero() {
		said = append(said, v.T("wish.sheet.backups", "day", v.day(s.BackupsEnd)))
	}
	if len(s.FormerFolders) > 0 {
		said = append(said, v.T("erase.former", "folders", strings.Join(s.FormerFolders, ", ")))
	}
	return said
}

func letterhead(lines []string, more ...string) (above []string, sender, address string) {
	if n := len(lines); n > 0 {
		above, sender = lines[:n-1], lines[n-1]
	}
	return above, sender, strings.Join(slices.DeleteFunc(more, func(s string) bool { return s == "" }), ", ")
}
