package notices

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/tracing"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// pairsShown is how many pairs of one notice a page has. Others move up as these are judged.
const pairsShown = 8

func noticesUp(file tracing.File) []tracing.Notice {
	return slices.DeleteFunc(slices.Clone(file.Notices), func(n tracing.Notice) bool { return n.Ended != "" })
}

func openQuestion(file tracing.File) (tracing.Question, bool) {
	return casework.First(file.Questions, func(q tracing.Question) bool { return q.Ended == "" })
}

func mayBegin(file tracing.File) bool { return file.MayAct && file.Obstacle == "" }

func mayAsk(file tracing.File) bool { return mayBegin(file) && file.Left > 0 && file.Others > 0 }

// questionState is the large sentence of the page of a case.
func (v *visit) questionState(file tracing.File) string {
	q, open := openQuestion(file)
	switch {
	case open && len(q.Where(tracing.Asked)) == 0 && len(q.Where(tracing.Sending)) > 0:
		return v.T("tracing.state.sending")
	case open:
		return words.N(v.Ctx, "tracing.state.asked", len(q.Where(tracing.Asked)))
	case file.Obstacle != "":
		return v.T("tracing.state.cannot")
	case len(file.Questions) > 0:
		return v.T("tracing.state.over")
	}
	return v.T("tracing.state.none")
}

func (v *visit) askedBy(q tracing.Question) string {
	return v.T("tracing.asked.by", "who", cmp.Or(v.ColleagueNames()[q.By], v.T("care.somebody")), "day", v.Day(q.Until.Plus(-tracing.QuestionDays)))
}

// notAsked says which balai the question has not reached, and why.
func (v *visit) notAsked(q tracing.Question) (sentences []string) {
	for _, reach := range []string{tracing.Sending, tracing.Older, tracing.Refused, tracing.Unproven, tracing.Unreached} {
		var names []string
		for _, code := range q.Where(reach) {
			names = append(names, v.SpokenBalai(code))
		}
		if names != nil && (reach != tracing.Sending || len(q.Where(tracing.Asked)) > 0) {
			sentences = append(sentences, v.T("tracing.reach."+reach, "balai", strings.Join(names, ", ")))
		}
	}
	return sentences
}

// keyValue is what a case has for a kind of key.
func keyValue(k tracing.Keys, kind string) string {
	switch kind {
	case tracing.ByNIK:
		return words.Masked(k.NIK)
	case tracing.ByKK:
		return words.Masked(k.KK)
	case tracing.ByYear:
		return words.Dotted(k.Name, k.Year)
	}
	return words.Dotted(k.Name, k.Mother)
}

func (v *visit) keyFacts(file tracing.File) (facts []ui.Fact) {
	keys := file.Keys
	if q, open := openQuestion(file); open {
		keys = q.Keys
	}
	for _, kind := range keys.Kinds() {
		facts = append(facts, ui.Fact{Label: v.T("tracing.key." + kind), Value: keyValue(keys, kind)})
	}
	return facts
}

func (v *visit) neverFacts() (facts []ui.Fact) {
	for _, whom := range []string{"others", "you", "seekers"} {
		facts = append(facts, ui.Fact{Label: v.T("tracing.never.to." + whom), Value: v.T("tracing.never.what." + whom)})
	}
	return facts
}

func (v *visit) basisOptions() []ui.Option {
	return v.Options("tracing.basis", casework.StringsOf(tracing.Bases...)...)
}

func (v *visit) withChoose(options []ui.Option) []ui.Option {
	return append([]ui.Option{{Label: v.T("care.choose")}}, options...)
}

func (v *visit) ageWords(band string) string {
	if from, open := strings.CutSuffix(band, "+"); open {
		return v.T("tracing.age.from", "age", from)
	}
	return v.T("find.age", "band", strings.Replace(band, "-", "–", 1))
}

func (v *visit) ageOptions() (options []ui.Option) {
	for _, band := range tracing.Bands {
		options = append(options, ui.Option{Value: band, Label: v.ageWords(band)})
	}
	return v.withChoose(options)
}

func (v *visit) provinceOptions() (options []ui.Option) {
	for _, code := range tracing.Provinces() {
		options = append(options, ui.Option{Value: code, Label: casework.Place(code)})
	}
	slices.SortFunc(options, func(a, b ui.Option) int { return strings.Compare(a.Label, b.Label) })
	return v.withChoose(options)
}

func (v *visit) monthWords(month string) string {
	first := casework.Day(month + "-01").In(time.UTC)
	return words.Of(v.Ctx).Month(first.Month()) + " " + strconv.Itoa(first.Year())
}

// monthOptions are the last two years by month, and before them each year by its January.
func (v *visit) monthOptions(chosen string) (options []ui.Option) {
	const months, years = 24, 40
	var all []string
	for back := range months {
		all = append(all, string(v.Today().Months(-back))[:7])
	}
	for back := range years {
		all = append(all, string(v.Today().Months(-months - 12*back))[:4]+"-01")
	}
	if casework.Day(chosen+"-01").Valid() && !slices.Contains(all, chosen) {
		all = append(all, chosen)
	}
	for _, month := range all {
		options = append(options, ui.Option{Value: month, Label: v.monthWords(month)})
	}
	return v.withChoose(options)
}

func (v *visit) slipTitle(t tracing.Traits) string {
	if from, open := strings.CutSuffix(t.Age, "+"); open {
		return v.T("tracing.slip.from."+t.Sex, "age", from)
	}
	return v.T("tracing.slip.aged."+t.Sex, "age", strings.Replace(t.Age, "-", "–", 1))
}

func (v *visit) slipWhere(t tracing.Traits) string {
	return v.T("tracing.where."+t.Kind, "province", casework.Place(t.Province), "month", v.monthWords(t.Month))
}

func (v *visit) pinned(t tracing.Traits, balai casework.BalaiCode) ui.PinnedProps {
	p := ui.PinnedProps{Tag: v.T("tracing.kind." + t.Kind), TagKind: ui.Good, Note: v.slipWhere(t), Ours: balai == v.Balai}
	if t.Kind == tracing.Sought {
		p.TagKind = ui.Wait
	}
	if p.Ours {
		p.Tag, p.TagKind = v.T("tracing.ours."+t.Kind), ui.Plain
	} else {
		p.Note = words.Sentences(p.Note, v.T("tracing.slip.by", "balai", v.SpokenBalai(balai)))
	}
	return p
}

func (v *visit) judgeAct(n tracing.Notice, pair tracing.Posted, label string, more ...string) ui.Act {
	fields := append([]string{"balai", string(pair.Balai), "notice", pair.ID}, more...)
	return ui.PostTo(v.path(n.ID, "nilai"), label, fields...).About(words.Dotted(v.slipWhere(pair.Traits), v.SpokenBalai(pair.Balai)))
}

func (v *visit) postingPath(kind string) string { return v.path("pengumuman") + "?jenis=" + kind }

// postingActs lead to the kinds of notice that are not up yet.
func (v *visit) postingActs(file tracing.File) (acts []ui.Act) {
	for _, kind := range []string{tracing.Found, tracing.Sought} {
		if mayBegin(file) && !slices.ContainsFunc(noticesUp(file), func(n tracing.Notice) bool { return n.Kind == kind }) {
			acts = append(acts, ui.GoTo(v.postingPath(kind), v.T("tracing.post."+kind)))
		}
	}
	return acts
}

func (v *visit) boardChips() []ui.NavItem {
	return []ui.NavItem{
		v.FilterChip("jenis", "", v.T("tracing.board.all")),
		v.FilterChip("jenis", tracing.Found, v.T("tracing.kind.found")),
		v.FilterChip("jenis", tracing.Sought, v.T("tracing.kind.sought")),
	}
}

func (v *visit) sexChips() []ui.NavItem {
	return []ui.NavItem{
		v.FilterChip("kelamin", "", v.T("tracing.board.anysex")),
		v.FilterChip("kelamin", "L", v.T("care.member.L")),
		v.FilterChip("kelamin", "P", v.T("care.member.P")),
	}
}

func (v *visit) contactTitle(c tracing.Contact) string {
	state := c.State
	if state == tracing.Deciding && c.Matched != nil {
		state = "asked"
	}
	return v.T("tracing.contact.title."+state, "balai", v.SpokenBalai(c.Balai))
}

func (v *visit) contactWhat(c tracing.Contact) string {
	if c.Reunion != "" {
		return v.T("tracing.reunion.on", "day", v.Day(c.Reunion))
	}
	return v.T("tracing.contact.what."+c.State, "day", v.Day(c.Until))
}

func (v *visit) contactLine(c tracing.Contact) ui.LineProps {
	line := ui.LineProps{Href: v.path(c.ID), What: v.contactWhat(c)}
	switch c.State {
	case tracing.Deciding:
		line.Act = ui.GoTo(line.Href, v.T("today.act.tracing asked")).About(v.SpokenBalai(c.Balai))
	case tracing.Joined:
		line.Act = ui.GoTo(line.Href, v.T("today.act.tracing joined")).About(v.SpokenBalai(c.Balai))
	}
	return line
}

// comparison has a row for each thing that both ends can compare: what it is, theirs, ours.
func (v *visit) comparison(file tracing.File, c tracing.Contact) (rows [][3]string) {
	for _, kind := range c.Matched {
		rows = append(rows, [3]string{v.T("tracing.key." + kind), v.T("tracing.fits"), keyValue(file.Keys, kind)})
	}
	if c.Slip != nil {
		row := [3]string{v.T("tracing.notice"), words.Sentences(v.slipTitle(c.Slip.Traits), v.slipWhere(c.Slip.Traits))}
		if ours, has := casework.First(file.Notices, func(n tracing.Notice) bool { return n.Kind != c.Slip.Kind }); has {
			row[2] = words.Sentences(v.slipTitle(ours.Traits), v.slipWhere(ours.Traits))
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

func (v *visit) themFacts(c tracing.Contact) []ui.Fact {
	facts := []ui.Fact{{Label: v.T("tracing.balai"), Value: v.BalaiName(c.Balai)}}
	if c.Them.Phone != "" {
		dial := "tel:" + strings.NewReplacer(" ", "", "(", "", ")", "").Replace(c.Them.Phone)
		facts = append(facts, ui.Fact{Label: v.T("tracing.colleague"), Value: c.Them.Name}, ui.Fact{Label: v.T("tracing.number"), Value: c.Them.Phone, Href: dial})
	}
	return facts
}

func (v *visit) mostWords(b tracing.Budget) string {
	if b.MostAt == "" {
		return strconv.Itoa(b.Most)
	}
	return strconv.Itoa(b.Most) + " (" + string(b.MostAt) + ")"
}
