package onward

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/letter"
	"serasi/node/room"
	"serasi/node/web/ui"
	"serasi/node/web/words"
	"serasi/node/wishes"
)

func (v *visit) kind(k room.WishKind) string { return words.Code(v.Ctx, "wish.kind", string(k)) }

func (v *visit) day(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return v.Day(v.DayOf(t))
}

// origin says where and when the person spoke.
func (v *visit) origin(w wishes.Wish) string {
	switch {
	case !w.Heard:
		return words.Dotted(w.Number, v.T("wish.here", "day", v.day(w.At)))
	case w.From == "":
		return words.Dotted(w.Number, v.T("wish.from.unnamed", "day", v.day(w.At)))
	}
	return words.Dotted(w.Number, v.T("wish.from", "balai", v.SpokenBalai(w.From), "day", v.day(w.At)))
}

func (v *visit) holderName(code casework.BalaiCode, isPartner bool, name string) string {
	switch {
	case isPartner:
		return cmp.Or(name, v.T("wish.somepartner"))
	case code == "":
		return v.T("wish.somebalai")
	}
	return v.BalaiName(code)
}

func (v *visit) nameOf(l wishes.WishLine) string { return v.holderName(l.Holder, l.IsPartner, l.Name) }

func (v *visit) ways(ways []string) string {
	var all []string
	for _, way := range ways {
		if !words.Has(v.Ctx, "wish.way."+way) { // of a later room, or a later release
			way = "other"
		}
		all = append(all, words.Code(v.Ctx, "wish.way", way))
	}
	return words.Dotted(slices.Compact(all)...)
}

// holds says what a holder has, and from whom.
func (v *visit) holds(l wishes.WishLine) string {
	if l.Via == "" {
		return v.ways(l.Ways)
	}
	return words.Dotted(v.ways(l.Ways), v.T("wish.via", "balai", v.SpokenBalai(l.Via)))
}

// state is in the words of the kind, once it is done.
func (v *visit) state(k room.WishKind, o wishes.Outcome) string {
	if o.State == wishes.Done {
		return words.Code(v.Ctx, "wish.done", string(k))
	}
	return words.Code(v.Ctx, "wish.state", o.State)
}

func (v *visit) lineState(k room.WishKind, l wishes.WishLine) string {
	if l.OnlyHide {
		k = room.Hide
	}
	return v.state(k, l.Outcome)
}

// why is what stands below a state: the ground of a refusal and who gave it, or the end of the backups.
func (v *visit) why(o wishes.Outcome) string {
	switch {
	case o.State == wishes.Refused && o.By != "":
		return words.Sentences(words.Code(v.Ctx, "wish.ground", o.Ground), v.T("wish.decider")+": "+words.Code(v.Ctx, "role", string(o.By))+".")
	case o.State == wishes.Refused:
		return words.Code(v.Ctx, "wish.ground", o.Ground)
	case o.State == wishes.Withheld:
		return v.T("wish.withheld.why")
	case o.State == wishes.Recalled:
		return v.T("wish.recalled.why")
	case !o.BackupsEnd.IsZero():
		return v.T("wish.backups", "day", v.day(o.BackupsEnd))
	}
	return ""
}

func (v *visit) due(line *ui.LineProps, due time.Time) {
	if line.WhenNote = v.T("wish.due", "day", words.ShortDate(v.Ctx, due)); due.Before(v.Now()) {
		line.Late, line.Tag, line.TagKind = true, v.T("privacy.late"), ui.Bad
	}
}

func openLines(w wishes.Wish) int {
	return len(slices.DeleteFunc(slices.Clone(w.Lines), func(l wishes.WishLine) bool { return !l.IsOpen() }))
}

func (v *visit) since(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return v.T("wish.since", "day", words.ShortDate(v.Ctx, t))
}

func (v *visit) wishLine(w wishes.Wish) ui.LineProps {
	line := ui.LineProps{Href: wishPath(w.ID), What: v.origin(w), When: v.T("wish.view.ended")}
	toWrite := slices.ContainsFunc(w.Lines, func(l wishes.WishLine) bool { return l.State == wishes.ToWrite && l.Via == "" })
	refused := slices.ContainsFunc(w.Lines, func(l wishes.WishLine) bool { return l.State == wishes.Refused })
	switch {
	case w.State == wishes.Waiting && v.May(casework.KeepPrivacy):
		line.When, line.Act = v.state(w.Kind, w.Outcome), ui.GoTo(line.Href, v.T("today.act.wish decide"))
	case w.State != wishes.Done && w.State != wishes.Nothing:
		line.When = v.state(w.Kind, w.Outcome)
	case w.Unseen:
		line.When = v.T("wish.unseen")
	case toWrite:
		line.When = v.T("wish.state.to write")
	case openLines(w) > 0:
		line.When = words.N(v.Ctx, "wish.open", openLines(w))
	case refused:
		line.When = v.T("wish.somerefused")
	}
	if due := w.Deadline(); !due.IsZero() {
		v.due(&line, due)
	}
	return line
}

func letterPath(w wishes.Wish, l wishes.WishLine) string {
	return wishPath(w.ID) + "/surat/" + string(l.Holder)
}

// isOurLetter reports whether the visitor can write to the holder of a line, or note its answer.
func (v *visit) isOurLetter(l wishes.WishLine) bool {
	return l.ByLetter && l.Via == "" && l.Holder != "" && l.State != wishes.Withheld && l.State != wishes.Dropped && v.May(casework.KeepPrivacy)
}

func (v *visit) holderLine(w wishes.Wish, l wishes.WishLine) ui.LineProps {
	line := ui.LineProps{What: v.holds(l), When: v.lineState(w.Kind, l), WhenNote: words.ShortDate(v.Ctx, l.Decided)}
	if l.IsOpen() {
		v.due(&line, l.Due)
	}
	if v.isOurLetter(l) {
		line.Href = letterPath(w, l)
	}
	return line
}

func (v *visit) newsFacts(n wishes.News) (facts []ui.Fact) {
	for _, c := range n.Claims {
		value := words.Dotted(letter.ClaimRow(c.Kind, c.Value).Value, words.Code(v.Ctx, "standing", string(c.Standing)), c.Source)
		facts = append(facts, ui.Fact{Label: words.Code(v.Ctx, "claim", string(c.Kind)), Value: value})
	}
	if !slices.ContainsFunc(n.Claims, func(c casework.Claim) bool { return c.Kind == casework.ClaimName || c.Kind == casework.ClaimBorn }) {
		facts = append(facts, ui.Fact{Label: v.T("wish.right.initials"), Value: n.Initials}, ui.Fact{Label: v.T("wish.right.age"), Value: n.AgeBand})
	}
	if n.Died != "" {
		facts = append(facts, ui.Fact{Label: v.T("wish.right.died"), Value: v.Day(n.Died)})
	}
	return slices.DeleteFunc(facts, func(f ui.Fact) bool { return f.Value == "" })
}

// asked says what is to be decided, and what a yes does here.
func (v *visit) asked(w wishes.WishView) (question, more string) {
	switch question = words.Code(v.Ctx, "wish.question", string(w.Kind)); {
	case w.Kind != room.Erasure:
		return question, words.Code(v.Ctx, "wish.asks", string(w.Kind))
	case w.InCare:
		return v.T("wish.question.incare"), v.T("wish.asks.incare")
	case w.HasCase:
		return question, v.T("wish.asks.erasure")
	}
	return question, v.T("wish.asks.things")
}

// carryOut is the button of a yes, for those who may press it.
func (v *visit) carryOut(w wishes.WishView, filled bool) []ui.Act {
	if !v.mayCarryOut(w) {
		return nil
	}
	yes := ui.PostTo(wishPath(w.ID), words.Code(v.Ctx, "wish.do", string(w.Kind)))
	if filled {
		yes = yes.Filled()
	}
	return []ui.Act{yes}
}

// effect says what has happened here by itself.
func (v *visit) effect(w wishes.WishView) string {
	switch {
	case w.Kind == room.InError || w.Kind == room.Reinstated:
	case !w.HasCase && w.Kind != room.Hide:
		return words.Code(v.Ctx, "wish.effect.thing", string(w.Kind))
	case w.Kind == room.Died || w.Kind == room.Alive:
		return v.T("wish.effect.disagree")
	case w.Kind == room.Hide && w.HasCase && !w.InCare && !w.Secret: // it ended here
		return v.T("wish.effect.restriction")
	case w.InCare && w.Kind != room.Withdrawal:
		return words.Code(v.Ctx, "wish.effect.incare", string(w.Kind))
	}
	return words.Code(v.Ctx, "wish.effect", string(w.Kind))
}

func (v *visit) mayCarryOut(w wishes.WishView) bool {
	return v.May(casework.KeepPrivacy) && !w.NeedsGrant && (w.Kind != room.Erasure || v.May(casework.Erase) && !w.InCare)
}

func (v *visit) links(w wishes.WishView) (links []ui.NavItem) {
	if w.HasCase && v.May(casework.KeepPrivacy) {
		links = append(links, ui.NavItem{Href: "/kasus/" + string(w.Case) + "/privasi", Label: v.T("privacy.case")})
	}
	if w.Erasure != "" {
		links = append(links, ui.NavItem{Href: "/privasi/hapus/" + w.Erasure, Label: v.T("erase.title")})
	}
	for _, t := range w.Things {
		if t.Path != "" && (w.Kind != room.Erasure || w.State != wishes.Done) {
			links = append(links, ui.NavItem{Href: t.Path, Label: v.ways([]string{t.Way})})
		}
	}
	return append(links, ui.NavItem{Href: listPath, Label: v.T("wish.all")})
}

// summary is what the person reads first on their sheet, beginning with the answer.
func (v *visit) summary(s wishes.WishSheet) []string {
	said := []string{v.T("wish.answered")}
	if s.Open > 0 {
		said = []string{words.N(v.Ctx, "wish.sheet.open", s.Open), v.T("wish.sheet.again")}
	}
	if s.Refusals > 0 {
		said = append(said, words.N(v.Ctx, "wish.sheet.refusals", s.Refusals))
	}
	if !s.BackupsEnd.IsZero() {
		said = append(said, v.T("wish.sheet.backups", "day", v.day(s.BackupsEnd)))
	}
	return said
}

func letterhead(lines []string, more ...string) (above []string, sender, address string) {
	if n := len(lines); n > 0 {
		above, sender = lines[:n-1], lines[n-1]
	}
	return above, sender, strings.Join(slices.DeleteFunc(more, func(s string) bool { return s == "" }), ", ")
}
