package familytracingui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/cases/familytracing"
	"serasi/node/domain"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// pairsShown is how many pairs of one notice a page has. Others move up as these are judged.
const pairsShown = 8

func noticesUp(file familytracing.File) []familytracing.Notice {
	return slices.DeleteFunc(slices.Clone(file.Notices), func(n familytracing.Notice) bool { return n.Ended != "" })
}

func openQuestion(file familytracing.File) (familytracing.Question, bool) {
	return domain.First(file.Questions, func(q familytracing.Question) bool { return q.Ended == "" })
}

func mayBegin(file familytracing.File) bool { return file.MayAct && file.Obstacle == "" }

func mayAsk(file familytracing.File) bool { return mayBegin(file) && file.Left > 0 && file.Others > 0 }

// questionState is the large sentence of the page of a case.
func (v *pageRequest) questionState(file familytracing.File) string {
	q, open := openQuestion(file)
	switch {
	case open && len(q.Where(familytracing.Asked)) == 0 && len(q.Where(familytracing.Sending)) > 0:
		return v.T("tracing.state.sending")
	case open:
		return i18n.N(v.Ctx, "tracing.state.asked", len(q.Where(familytracing.Asked)))
	case file.Obstacle != "":
		return v.T("tracing.state.cannot")
	case len(file.Questions) > 0:
		return v.T("tracing.state.over")
	}
	return v.T("tracing.state.none")
}

func (v *pageRequest) askedBy(q familytracing.Question) string {
	asker := v.OrSomebody(v.AuthorName(q.By, q.At))
	return v.T("tracing.asked.by", "who", asker, "day", v.Day(q.Until.Plus(-familytracing.QuestionDays)))
}

// notAsked says which balai the question has not reached, and why.
func (v *pageRequest) notAsked(q familytracing.Question) (sentences []string) {
	for _, reach := range []string{familytracing.Sending, familytracing.Older, familytracing.Refused, familytracing.Unproven, familytracing.Unreached} {
		var names []string
		for _, code := range q.Where(reach) {
			names = append(names, v.SpokenBalai(code))
		}
		if names != nil && (reach != familytracing.Sending || len(q.Where(familytracing.Asked)) > 0) {
			sentences = append(sentences, v.T("tracing.reach."+reach, "balai", strings.Join(names, ", ")))
		}
	}
	return sentences
}

// keyValue is what a case has for a kind of key.
func keyValue(k familytracing.Keys, kind string) string {
	switch kind {
	case familytracing.ByNIK:
		return i18n.Masked(k.NIK)
	case familytracing.ByKK:
		return i18n.Masked(k.KK)
	case familytracing.ByYear:
		return i18n.Dotted(k.Name, k.Year)
	}
	return i18n.Dotted(k.Name, k.Mother)
}

func (v *pageRequest) keyFacts(file familytracing.File) (facts []ui.Fact) {
	keys := file.Keys
	if q, open := openQuestion(file); open {
		keys = q.Keys
	}
	for _, kind := range keys.Kinds() {
		facts = append(facts, ui.Fact{Label: v.T("tracing.key." + kind), Value: keyValue(keys, kind)})
	}
	return facts
}

func (v *pageRequest) neverFacts() (facts []ui.Fact) {
	for _, whom := range []string{"others", "you", "seekers"} {
		facts = append(facts, ui.Fact{Label: v.T("tracing.never.to." + whom), Value: v.T("tracing.never.what." + whom)})
	}
	return facts
}

func (v *pageRequest) basisOptions() []ui.Option {
	return v.Options("tracing.basis", domain.StringsOf(familytracing.Bases...)...)
}

func (v *pageRequest) withChoose(options []ui.Option) []ui.Option {
	return append([]ui.Option{{Label: v.T("care.choose")}}, options...)
}

func (v *pageRequest) ageWords(band string) string {
	if from, open := strings.CutSuffix(band, "+"); open {
		return v.T("tracing.age.from", "age", from)
	}
	return v.T("find.age", "band", strings.Replace(band, "-", "–", 1))
}

func (v *pageRequest) ageOptions() (options []ui.Option) {
	for _, band := range familytracing.Bands {
		options = append(options, ui.Option{Value: band, Label: v.ageWords(band)})
	}
	return v.withChoose(options)
}

func (v *pageRequest) provinceOptions() (options []ui.Option) {
	for _, code := range familytracing.Provinces() {
		options = append(options, ui.Option{Value: code, Label: domain.Place(code)})
	}
	slices.SortFunc(options, func(a, b ui.Option) int { return strings.Compare(a.Label, b.Label) })
	return v.withChoose(options)
}

func (v *pageRequest) monthWords(month string) string {
	first := domain.Day(month + "-01").In(time.UTC)
	return i18n.Of(v.Ctx).Month(first.Month()) + " " + strconv.Itoa(first.Year())
}

// monthOptions are the last two years by month, and before them each year by its January.
func (v *pageRequest) monthOptions(chosen string) (options []ui.Option) {
	const months, years = 24, 40
	var all []string
	for back := range months {
		all = append(all, string(v.Today().Months(-back))[:7])
	}
	for back := range years {
		all = append(all, string(v.Today().Months(-months - 12*back))[:4]+"-01")
	}
	if domain.Day(chosen+"-01").Valid() && !slices.Contains(all, chosen) {
		all = append(all, chosen)
	}
	for _, month := range all {
		options = append(options, ui.Option{Value: month, Label: v.monthWords(month)})
	}
	return v.withChoose(options)
}

func (v *pageRequest) slipTitle(t familytracing.Traits) string {
	if from, open := strings.CutSuffix(t.Age, "+"); open {
		return v.T("tracing.slip.from."+t.Sex, "age", from)
	}
	return v.T("tracing.slip.aged."+t.Sex, "age", strings.Replace(t.Age, "-", "–", 1))
}

func (v *pageRequest) slipWhere(t familytracing.Traits) string {
	return v.T("tracing.where."+t.Kind, "province", domain.Place(t.Province), "month", v.monthWords(t.Month))
}

func (v *pageRequest) pinned(t familytracing.Traits, balai domain.BalaiCode) ui.PinnedProps {
	p := ui.PinnedProps{Tag: v.T("tracing.kind." + t.Kind), TagKind: ui.Good, Note: v.slipWhere(t), Ours: balai == v.Balai}
	if t.Kind == familytracing.Sought {
		p.TagKind = ui.Wait
	}
	if p.Ours {
		p.Tag, p.TagKind = v.T("tracing.ours."+t.Kind), ui.Plain
	} else {
		p.Note = i18n.Sentences(p.Note, v.T("tracing.slip.by", "balai", v.SpokenBalai(balai)))
	}
	return p
}

func (v *pageRequest) judgeAct(n familytracing.Notice, pair familytracing.Posted, label string, more ...string) ui.Act {
	fields := append([]string{"balai", string(pair.Balai), "notice", pair.ID}, more...)
	return ui.PostTo(v.path(n.ID, "nilai"), label, fields...).About(i18n.Dotted(v.slipWhere(pair.Traits), v.SpokenBalai(pair.Balai)))
}

func (v *pageRequest) postingPath(kind string) string { return v.path("pengumuman") + "?jenis=" + kind }

// postingActs lead to the kinds of notice that are not up yet.
func (v *pageRequest) postingActs(file familytracing.File) (acts []ui.Act) {
	for _, kind := range []string{familytracing.Found, familytracing.Sought} {
		if mayBegin(file) && !slices.ContainsFunc(noticesUp(file), func(n familytracing.Notice) bool { return n.Kind == kind }) {
			acts = append(acts, ui.GoTo(v.postingPath(kind), v.T("tracing.post."+kind)))
		}
	}
	return acts
}

func (v *pageRequest) boardChips() []ui.NavItem {
	return []ui.NavItem{
		v.FilterChip("jenis", "", v.T("tracing.board.all")),
		v.FilterChip("jenis", familytracing.Found, v.T("tracing.kind.found")),
		v.FilterChip("jenis", familytracing.Sought, v.T("tracing.kind.sought")),
	}
}

func (v *pageRequest) sexChips() []ui.NavItem {
	return []ui.NavItem{
		v.FilterChip("kelamin", "", v.T("tracing.board.anysex")),
		v.FilterChip("kelamin", "L", v.T("care.member.L")),
		v.FilterChip("kelamin", "P", v.T("care.member.P")),
	}
}

func (v *pageRequest) contactTitle(c familytracing.Contact) string {
	state := c.State
	if state == familytracing.Deciding && c.Matched != nil {
		state = "asked"
	}
	return v.T("tracing.contact.title."+state, "balai", v.SpokenBalai(c.Balai))
}

func (v *pageRequest) contactWhat(c familytracing.Contact) string {
	if c.Reunion != "" {
		return v.T("tracing.reunion.on", "day", v.Day(c.Reunion))
	}
	return v.T("tracing.contact.what."+c.State, "day", v.Day(c.Until))
}

func (v *pageRequest) contactLine(c familytracing.Contact) ui.LineProps {
	line := ui.LineProps{Href: v.path(c.ID), What: v.contactWhat(c)}
	switch c.State {
	case familytracing.Deciding:
		line.Act = ui.GoTo(line.Href, v.T("today.act.tracing asked")).About(v.SpokenBalai(c.Balai))
	case familytracing.Joined:
		line.Act = ui.GoTo(line.Href, v.T("today.act.tracing joined")).About(v.SpokenBalai(c.Balai))
	}
	return line
}

// comparison has a row for each thing that both ends can compare: what it is, theirs, ours.
func (v *pageRequest) comparison(file familytracing.File, c familytracing.Contact) (rows [][3]string) {
	for _, kind := range c.Matched {
		rows = append(rows, [3]string{v.T("tracing.key." + kind), v.T("tracing.fits"), keyValue(file.Keys, kind)})
	}
	if c.Slip != nil {
		row := [3]string{v.T("tracing.notice"), i18n.Sentences(v.slipTitle(c.Slip.Traits), v.slipWhere(c.Slip.Traits))}
		if ours, has := domain.First(file.Notices, func(n familytracing.Notice) bool { return n.Kind != c.Slip.Kind }); has {
			row[2] = i18n.Sentences(v.slipTitle(ours.Traits), v.slipWhere(ours.Traits))
		}
		rows = append(rows, row)
	}
	if c.Theirs != nil {
		none := v.T("ui.unfilled")
		rows = append(rows,
			[3]string{v.T("tracing.marks"), cmp.Or(c.Theirs.Marks, none), cmp.Or(c.Ours.Marks, none)},
			[3]string{v.T("tracing.place"), cmp.Or(c.Theirs.Place, none), cmp.Or(c.Ours.Place, none)})
	}
	return rows
}

func (v *pageRequest) themFacts(c familytracing.Contact) []ui.Fact {
	facts := []ui.Fact{{Label: v.T("tracing.balai"), Value: v.BalaiName(c.Balai)}}
	if c.Them.Phone != "" {
		dial := "tel:" + strings.NewReplacer(" ", "", "(", "", ")", "").Replace(c.Them.Phone)
		facts = append(facts, ui.Fact{Label: v.T("tracing.colleague"), Value: c.Them.Name}, ui.Fact{Label: v.T("tracing.number"), Value: c.Them.Phone, Href: dial})
	}
	return facts
}

func (v *pageRequest) mostWords(b familytracing.Budget) string {
	if b.MostAt == "" {
		return strconv.Itoa(b.Most)
	}
	return strconv.Itoa(b.Most) + " (" + string(b.MostAt) + ")"
}
