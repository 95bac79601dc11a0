package privacy

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/web/internal/parts"
	"serasi/node/web/internal/sliceutil"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// A privacyMatter is one line of the privacy desk.
type privacyMatter struct {
	kind, title, href, what string
	act                     string // the label of the next step, if the reader may take it
	began, due              time.Time
	outcome                 string // empty while it is open
	misused                 bool
}

// privacyMatters returns emergencies, requests, incidents and erasures in one list.
func (v *visit) privacyMatters() (all []privacyMatter, err error) {
	glass, err := v.people.Emergencies(v.Ctx, v.By)
	if err != nil {
		return nil, err
	}
	requests, errRequests := v.people.Requests(v.Ctx, v.By)
	incidents, errIncidents := v.people.Incidents(v.Ctx, v.By)
	erasures, errErasures := v.people.Erasures(v.Ctx, v.By)
	all = slices.Concat(sliceutil.Map(glass, v.glassMatter), sliceutil.Map(requests, v.requestMatter), sliceutil.Map(incidents, v.incidentMatter), sliceutil.Map(erasures, v.erasureMatter))
	return all, cmp.Or(errRequests, errIncidents, errErasures)
}

func (v *visit) glassMatter(g access.Glass) privacyMatter {
	return privacyMatter{
		kind:    "darurat",
		title:   g.Number,
		href:    "/privasi/darurat/" + string(g.Case) + "/" + g.ID,
		what:    v.T("privacy.glass") + ": " + g.Name + ", " + v.Code("glassreason", g.Reason),
		act:     v.WordsIf(v.May(casework.Review) && g.User != v.By.User, "privacy.act.judge"),
		began:   g.At,
		due:     g.Due,
		misused: g.Verdict == access.Misused,
		outcome: v.Code("verdict", g.Verdict),
	}
}

func (v *visit) requestMatter(r access.SubjectRequest) privacyMatter {
	return privacyMatter{
		kind:    "permintaan",
		title:   r.Number,
		href:    "/privasi/permintaan/" + string(r.Case) + "/" + r.ID,
		what:    words.Dotted(v.Code("subjectask", r.Kind), v.Code("subjectasker", r.From)),
		act:     v.WordsIf(v.May(casework.KeepPrivacy), "privacy.act.answer"),
		began:   r.At,
		due:     r.Due,
		outcome: v.WordsIf(!r.Done.IsZero(), "privacy.done"),
	}
}

func (v *visit) incidentMatter(i access.Breach) privacyMatter {
	return privacyMatter{
		kind:    "insiden",
		title:   words.Time(v.Ctx, i.Known),
		href:    "/privasi/insiden/" + i.ID,
		what:    v.T("incident.title") + ": " + strings.Join(parts.Codes(v.Visit, "breachkind", i.Kinds), ", "),
		act:     v.WordsIf(v.May(casework.KeepPrivacy), "privacy.act.tell"),
		began:   i.Known,
		due:     i.Due,
		outcome: v.WordsIf(i.Told(), "privacy.done"),
	}
}

func (v *visit) erasureMatter(e access.Erasure) privacyMatter {
	return privacyMatter{
		kind:    "hapus",
		title:   strings.Join(e.Numbers, ", "),
		href:    "/privasi/hapus/" + e.ID,
		what:    v.T("erase.title") + ": " + v.Code("erasurereason", e.Reason),
		act:     v.WordsIf(v.May(casework.Erase) && e.AskedBy != v.By.User, "privacy.act.decide"),
		began:   e.Asked,
		outcome: v.WordsIf(!e.Done.IsZero(), "erase.state.done") + v.WordsIf(!e.Dropped.IsZero(), "erase.state.dropped"),
	}
}

// deadline sorts a matter without one as if it had a week.
func (m privacyMatter) deadline() time.Time {
	if m.due.IsZero() {
		return m.began.AddDate(0, 0, 7)
	}
	return m.due
}

func (v *visit) privacyLine(m privacyMatter) ui.LineProps {
	line := ui.LineProps{Href: m.href, What: m.what, When: m.outcome, WhenNote: words.Date(v.Ctx, m.began.In(v.Zone)), Late: m.misused}
	if m.outcome != "" {
		return line
	}
	line.When, line.Act = v.T("erase.state.open"), ui.GoTo(m.href, m.act)
	if !m.due.IsZero() {
		kind, left := v.dueTag(false, m.due)
		line.When, line.WhenNote, line.Late = left, words.Date(v.Ctx, m.due.In(v.Zone)), kind == ui.Bad
		if casework.Left(v.Now(), m.due) < 24*time.Hour {
			line.Act = line.Act.Filled()
		}
	}
	return line
}

// privacyDesk has all that is open, the nearest deadline first, and one page of what is done.
type privacyDesk struct {
	heading    string
	chips      []ui.NavItem
	open, done []privacyMatter
	next       string
}

func (v *visit) privacyPage() error {
	all, err := v.privacyMatters()
	if err != nil {
		return err
	}
	d := privacyDesk{heading: v.T("privacy.clear")}
	chosen, open := v.Query("jenis"), map[string]int{}
	for _, m := range all {
		list := &d.done
		if m.outcome == "" {
			list = &d.open
			open[""]++
			open[m.kind]++
		}
		if chosen == "" || chosen == m.kind {
			*list = append(*list, m)
		}
	}
	if open[""] > 0 {
		d.heading = v.N("privacy.waiting", open[""])
	}
	labels := map[string]string{"darurat": "privacy.glass", "permintaan": "privacy.requests", "insiden": "privacy.incidents", "hapus": "privacy.erasures"}
	kinds := []string{"darurat", "permintaan", "insiden", "hapus"}
	d.chips = parts.ChipsOf(v.Visit, "jenis", v.T("privacy.all"), kinds, open, func(kind string) string { return v.T(labels[kind]) })
	slices.SortStableFunc(d.open, func(a, b privacyMatter) int { return a.deadline().Compare(b.deadline()) })
	slices.SortStableFunc(d.done, func(a, b privacyMatter) int { return b.began.Compare(a.began) })
	d.done, d.next = parts.PageOf(v.Visit, d.done, func(m privacyMatter) string { return path.Base(m.href) })
	return v.Show(ui.PageProps{Title: v.T("privacy.title"), OwnHead: true}, privacyBody(v, d))
}

func (v *visit) privacyState() (ui.Setting, error) {
	all, err := v.privacyMatters()
	if open := sliceutil.Count(all, func(m privacyMatter) bool { return m.outcome == "" }); open > 0 {
		return ui.Setting{State: v.N("privacy.waiting", open)}, err
	}
	return ui.Setting{State: v.T("privacy.clear")}, err
}
