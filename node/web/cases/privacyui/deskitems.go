package privacyui

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/datarights"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
)

// An itemKind is a filter of the privacy desk, as its address names it.
type itemKind string

const (
	kindRequest    itemKind = "permintaan"
	kindWithdrawal itemKind = "tarik"
	kindErasure    itemKind = "hapus"
	kindNotice     itemKind = "terusan"
	kindEmergency  itemKind = "darurat"
	kindIncident   itemKind = "insiden"
)

// A deskItem is one request, withdrawal, erasure, notice, emergency access or incident.
type deskItem struct {
	kind        itemKind
	cases       []domain.CaseID // of the person whose matter it joins; none: it is a matter by itself
	titles      []string        // case numbers, where there are any
	href, label string
	step, act   string // what comes next, and its button if the reader can do it
	began, due  time.Time
	outcome     string // empty while it is open
	misused     bool
}

func (i deskItem) isOpen() bool { return i.outcome == "" }

// deadline sorts an item without one as if it had a week.
func (i deskItem) deadline() time.Time {
	if i.due.IsZero() {
		return i.began.AddDate(0, 0, 7)
	}
	return i.due
}

func (v *pageRequest) deskItems() ([]deskItem, error) {
	emergencies, err := v.Accounts.Emergencies(v.Ctx, v.By)
	if err != nil {
		return nil, err
	}
	requests, errRequests := v.Privacy.Requests(v.Ctx, v.By)
	incidents, errIncidents := v.Privacy.Incidents(v.Ctx, v.By)
	erasures, errErasures := v.Privacy.Erasures(v.Ctx, v.By)
	withdrawals, errWithdrawals := v.Cases.Withdrawals(v.Ctx, v.By)
	var notices []datarights.SubjectNotice
	if v.DataRights != nil {
		notices, err = v.DataRights.All(v.Ctx, v.By)
	}
	return slices.Concat(
		sliceutil.Map(emergencies, v.emergencyItem), sliceutil.Map(incidents, v.incidentItem),
		sliceutil.Map(erasures, v.erasureItem), sliceutil.Map(requests, v.requestItem),
		sliceutil.Map(withdrawals, v.withdrawalItem), sliceutil.Map(notices, v.noticeItem),
	), cmp.Or(err, errRequests, errIncidents, errErasures, errWithdrawals)
}

func (v *pageRequest) emergencyItem(g access.Glass) deskItem {
	return deskItem{
		kind:    kindEmergency,
		titles:  []string{g.Number},
		href:    "/privasi/darurat/" + string(g.Case) + "/" + g.ID,
		label:   v.T("privacy.glass") + ": " + g.Name + ", " + v.Code("glassreason", g.Reason),
		act:     v.WordsIf(v.May(domain.Review) && g.User != v.By.User, "privacy.act.judge"),
		began:   g.At,
		due:     g.Due,
		misused: g.Verdict == access.Misused,
		outcome: v.Code("verdict", g.Verdict),
	}
}

func (v *pageRequest) incidentItem(i privacy.Breach) deskItem {
	return deskItem{
		kind:    kindIncident,
		titles:  []string{i18n.Time(v.Ctx, i.Known)},
		href:    "/privasi/insiden/" + i.ID,
		label:   v.T("incident.title") + ": " + strings.Join(parts.Codes(v.PageRequest, "breachkind", i.Kinds), ", "),
		act:     v.WordsIf(v.May(domain.KeepPrivacy), "privacy.act.tell"),
		began:   i.Known,
		due:     i.Due,
		outcome: v.WordsIf(i.Told(), "privacy.done"),
	}
}

func (v *pageRequest) requestItem(r privacy.SubjectRequest) deskItem {
	waitsForOthers := slices.Contains([]privacy.RequestStep{privacy.StepForwarded, privacy.StepClose, privacy.StepConfirm}, r.Next)
	return deskItem{
		kind:    kindRequest,
		cases:   []domain.CaseID{r.Case},
		titles:  []string{r.Number},
		href:    requestPath(r),
		label:   i18n.Dotted(v.Code("subjectask", r.Kind), v.Code("subjectasker", r.From)),
		step:    v.Code("request.step", string(r.Next)),
		act:     v.WordsIf(v.May(domain.KeepPrivacy) && !waitsForOthers, "privacy.act.continue"),
		began:   r.At,
		due:     r.Due,
		outcome: cmp.Or(v.WordsIf(r.Refused, "privacy.refused"), v.WordsIf(!r.Done.IsZero(), "privacy.done")),
	}
}

func (v *pageRequest) erasureItem(e privacy.Erasure) deskItem {
	item := deskItem{
		kind:    kindErasure,
		cases:   e.Cases,
		titles:  e.Numbers,
		href:    "/privasi/hapus/" + e.ID,
		label:   v.T("erase.title") + ": " + v.Code("erasurereason", e.Reason),
		step:    v.T("request.step.confirm"),
		act:     v.WordsIf(e.Open() && v.May(domain.Erase) && e.AskedBy != v.By.User, "privacy.act.decide"),
		began:   e.Asked,
		due:     e.Due,
		outcome: v.WordsIf(!e.Done.IsZero(), "erase.state.done") + v.WordsIf(!e.Dropped.IsZero(), "erase.state.dropped"),
	}
	if !e.Open() {
		item.step = v.T("privacy.step.unfinished")
	}
	if e.AwaitsReview() {
		item.step, item.act = v.T("erase.returned"), v.WordsIf(v.May(domain.Erase), "privacy.act.decide")
		item.began, item.due, item.outcome = e.Returned, time.Time{}, ""
	}
	return item
}

func (v *pageRequest) withdrawalItem(w caseload.Withdrawal) deskItem {
	return deskItem{
		kind:   kindWithdrawal,
		cases:  []domain.CaseID{w.Case},
		titles: []string{w.Number},
		href:   paths.Case(w.Case, "dasar"),
		label:  v.T("withdrawal.title"),
		step:   v.T("withdrawal.step"),
		act:    v.WordsIf(v.May(domain.KeepPrivacy) && !w.NeedsGrant, "privacy.act.decide"),
		began:  w.At,
		due:    w.Due,
	}
}

func (v *pageRequest) noticeItem(w datarights.SubjectNotice) deskItem {
	kind := v.Code("wish.kind", string(w.Kind))
	item := deskItem{
		kind:   kindNotice,
		titles: []string{cmp.Or(w.Number, kind)},
		href:   "/privasi/terusan/" + w.ID,
		label:  i18n.Dotted(kind, cmp.Or(v.WordsIf(w.Heard, "privacy.notice.heard"), v.T("wish.title"))),
		began:  w.At,
		due:    w.Deadline(),
	}
	if w.Case != "" {
		item.cases = []domain.CaseID{w.Case}
	}
	may := v.May(domain.KeepPrivacy)
	switch {
	case w.State == datarights.Waiting:
		item.step, item.act = v.T("privacy.step.decide"), v.WordsIf(may, "privacy.act.decide")
	case w.Unseen:
		item.step, item.act = v.T("privacy.step.read"), v.WordsIf(may, "privacy.act.continue")
	case slices.ContainsFunc(w.Lines, func(l datarights.RecipientStatus) bool { return l.State == datarights.ToWrite && l.Via == "" }):
		item.step, item.act = v.T("privacy.step.write"), v.WordsIf(may, "privacy.act.tell")
	case w.State == datarights.Agreed:
		item.step = v.Code("wish.state", w.State)
	case w.IsOpen():
		item.step = v.T("privacy.step.await")
	case w.State == datarights.Refused:
		item.outcome = v.T("privacy.refused")
	case slices.ContainsFunc(w.Lines, func(l datarights.RecipientStatus) bool { return l.State == datarights.Refused }):
		item.outcome = v.T("wish.somerefused")
	default:
		item.outcome = v.T("privacy.done")
	}
	return item
}
