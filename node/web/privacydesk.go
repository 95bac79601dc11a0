package web

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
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
	glass, err := v.cfg.People.Emergencies(v.ctx, v.by)
	if err != nil {
		return nil, err
	}
	requests, errRequests := v.cfg.People.Requests(v.ctx, v.by)
	incidents, errIncidents := v.cfg.People.Incidents(v.ctx, v.by)
	erasures, errErasures := v.cfg.People.Erasures(v.ctx, v.by)
	all = slices.Concat(mapped(glass, v.glassMatter), mapped(requests, v.requestMatter), mapped(incidents, v.incidentMatter), mapped(erasures, v.erasureMatter))
	return all, cmp.Or(errRequests, errIncidents, errErasures)
}

func (v *visit) wordsIf(condition bool, id string) string {
	if !condition {
		return ""
	}
	return v.t(id)
}

func (v *visit) glassMatter(g access.Glass) privacyMatter {
	return privacyMatter{
		kind:    "darurat",
		title:   g.Number,
		href:    "/privasi/darurat/" + string(g.Case) + "/" + g.ID,
		what:    v.t("privacy.glass") + ": " + g.Name + ", " + v.code("glassreason", g.Reason),
		act:     v.wordsIf(v.may(casework.Review) && g.User != v.by.User, "privacy.act.judge"),
		began:   g.At,
		due:     g.Due,
		misused: g.Verdict == access.Misused,
		outcome: v.code("verdict", g.Verdict),
	}
}

func (v *visit) requestMatter(r access.SubjectRequest) privacyMatter {
	return privacyMatter{
		kind:    "permintaan",
		title:   r.Number,
		href:    "/privasi/permintaan/" + string(r.Case) + "/" + r.ID,
		what:    words.Dotted(v.code("subjectask", r.Kind), v.code("subjectasker", r.From)),
		act:     v.wordsIf(v.may(casework.KeepPrivacy), "privacy.act.answer"),
		began:   r.At,
		due:     r.Due,
		outcome: v.wordsIf(!r.Done.IsZero(), "privacy.done"),
	}
}

func (v *visit) incidentMatter(i access.Breach) privacyMatter {
	return privacyMatter{
		kind:    "insiden",
		title:   words.Time(v.ctx, i.Known),
		href:    "/privasi/insiden/" + i.ID,
		what:    v.t("incident.title") + ": " + strings.Join(v.codes("breachkind", i.Kinds), ", "),
		act:     v.wordsIf(v.may(casework.KeepPrivacy), "privacy.act.tell"),
		began:   i.Known,
		due:     i.Due,
		outcome: v.wordsIf(i.Told(), "privacy.done"),
	}
}

func (v *visit) erasureMatter(e access.Erasure) privacyMatter {
	return privacyMatter{
		kind:    "hapus",
		title:   strings.Join(e.Numbers, ", "),
		href:    "/privasi/hapus/" + e.ID,
		what:    v.t("erase.title") + ": " + v.code("erasurereason", e.Reason),
		act:     v.wordsIf(v.may(casework.Erase) && e.AskedBy != v.by.User, "privacy.act.decide"),
		began:   e.Asked,
		outcome: v.wordsIf(!e.Done.IsZero(), "erase.state.done") + v.wordsIf(!e.Dropped.IsZero(), "erase.state.dropped"),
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
	line := ui.LineProps{Href: m.href, What: m.what, When: m.outcome, WhenNote: words.Date(v.ctx, m.began.In(v.cfg.Zone)), Late: m.misused}
	if m.outcome != "" {
		return line
	}
	line.When, line.Act = v.t("erase.state.open"), ui.GoTo(m.href, m.act)
	if !m.due.IsZero() {
		kind, left := v.dueTag(false, m.due)
		line.When, line.WhenNote, line.Late = left, words.Date(v.ctx, m.due.In(v.cfg.Zone)), kind == ui.Bad
		if casework.Left(v.now(), m.due) < 24*time.Hour {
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
	d := privacyDesk{heading: v.t("privacy.clear")}
	chosen, open := v.query("jenis"), map[string]int{}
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
		d.heading = v.n("privacy.waiting", open[""])
	}
	labels := map[string]string{"darurat": "privacy.glass", "permintaan": "privacy.requests", "insiden": "privacy.incidents", "hapus": "privacy.erasures"}
	kinds := []string{"darurat", "permintaan", "insiden", "hapus"}
	d.chips = chipsOf(v, "jenis", v.t("privacy.all"), kinds, open, func(kind string) string { return v.t(labels[kind]) })
	slices.SortStableFunc(d.open, func(a, b privacyMatter) int { return a.deadline().Compare(b.deadline()) })
	slices.SortStableFunc(d.done, func(a, b privacyMatter) int { return b.began.Compare(a.began) })
	d.done, d.next = pageOf(v, d.done, func(m privacyMatter) string { return path.Base(m.href) })
	return v.show(ui.PageProps{Title: v.t("privacy.title"), OwnHead: true}, privacyBody(v, d))
}
