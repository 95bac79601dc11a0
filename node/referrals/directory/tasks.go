package directory

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// The kinds of task of the directory.
const (
	ToAnswerAround = "around"          // another balai asks for a place, without a name
	AnsweredAround = "around answered" // another balai answered such a question of one's own
	SiteToCheck    = "site check"      // the yearly check is due
)

var taskKinds = map[string]todo.Kind{
	ToAnswerAround: {Harm: todo.HarmCare, Inbox: domain.PrepareAnswer, Section: todo.SectionHandoffs},
	AnsweredAround: {Harm: todo.HarmCare, LeadsOn: true},
	SiteToCheck:    {Harm: todo.HarmRoutine},
	BalaiUnnamed:   {Harm: todo.HarmRoutine},
	ZoneDiffers:    {Harm: todo.HarmRoutine},
	NewLetterhead:  {Harm: todo.HarmRoutine},
}

// Tasks returns what the feature adds to the task lists.
func Tasks() todo.Provider {
	return todo.Provider{
		Kinds: taskKinds,
		Sources: []todo.Source{
			todo.Rows(heardInquiriesTable.ReadOnly, ofHeard, 0),
			todo.Rows(inquiryIndexTable.ReadOnly, ofAnswers, 0),
			todo.Rows(SiteChecksTable.ReadOnly, ofSiteCheck, 0),
			todo.Setting(ProfileRow, ofProfile, 0),
		},
	}
}

// ofHeard returns for whom the question of another balai waits.
func ofHeard(_ *todo.Reader, q HeardInquiry) ([]todo.Task, error) {
	if !q.Waits() {
		return nil, nil
	}
	return []todo.Task{{
		TaskItem: todo.TaskItem{
			Kind:    ToAnswerAround,
			Balai:   q.From,
			Urgency: todo.Urgent(q.Question.Urgency),
			Path:    "/pertanyaan/" + q.ID,
			Since:   q.At,
		},
		For: todo.Assignees{Roles: todo.Workers, May: domain.PrepareAnswer},
	}}, nil
}

// ofAnswers returns for whom the answers to a question wait.
func ofAnswers(r *todo.Reader, q openInquiry) ([]todo.Task, error) {
	if len(q.Unread) == 0 {
		return nil, nil
	}
	c, err := r.About(q.Case)
	if c == nil {
		return nil, err
	}
	e := todo.TaskItem{Kind: AnsweredAround, Case: q.Case, Number: c.Number, Balai: q.Unread[0], Path: "/kasus/" + string(q.Case) + "/tanya"}
	return []todo.Task{{TaskItem: e, For: r.Staff.FirstActiveOrChiefs(domain.ReadCase, q.By)}}, err
}

func ofProfile(r *todo.Reader, p Profile) ([]todo.Task, error) {
	sites, err1 := ofUncheckedSites(r, p)
	letterhead, err2 := ofLetterhead(r, p)
	return slices.Concat(ofName(p), ofZone(r, p), sites, letterhead), errors.Join(err1, err2)
}

func ofSiteCheck(r *todo.Reader, c SiteCheck) ([]todo.Task, error) {
	e := todo.TaskItem{Kind: SiteToCheck, Words: c.Site, Path: "/direktori/lokasi", Due: r.EndOfDay(c.Due())}
	e.Form = siteCheckForm(c.Site)
	return []todo.Task{
		{TaskItem: e, For: todo.Assignees{Roles: todo.Chiefs, May: domain.SetUp}, From: e.Due.AddDate(0, 0, -SiteNoticeDays)},
	}, nil
}

func siteCheckForm(site string) string {
	return "/direktori/lokasi/periksa?site=" + url.QueryEscape(site)
}

// ofUncheckedSites makes one task, without a deadline, of all sites that were never checked. A new
// node has more urgent work, so the task begins three months after the first account was made.
func ofUncheckedSites(r *todo.Reader, p Profile) (_ []todo.Task, err error) {
	if p.Version == 0 && p.Updated.IsZero() { // nobody has filled in the profile
		return nil, nil
	}
	p.Registers.SiteChecks, err = SiteChecksTable.Rows(r.Tx, domain.NodeOwner)
	var names []string
	for _, c := range p.AllSites() {
		if c.Day == "" {
			names = append(names, c.Site)
		}
	}
	if err != nil || len(names) == 0 {
		return nil, err
	}
	users, err := domain.UsersTable.Rows(r.Tx, domain.NodeOwner)
	began := cmp.Or(p.Updated, r.Clock())
	for _, u := range users {
		if !u.Created.IsZero() && u.Created.Before(began) {
			began = u.Created
		}
	}
	e := todo.TaskItem{Kind: SiteToCheck, Words: strings.Join(names, "; "), Path: "/direktori/lokasi?lihat=periksa"}
	e.Form = siteCheckForm(names[0])
	return []todo.Task{{TaskItem: e, For: todo.Assignees{Roles: todo.Chiefs, May: domain.SetUp}, From: began.AddDate(0, 3, 0)}}, err
}

// BalaiUnnamed is the kind of the task to say which of the ministry's units this balai is.
const BalaiUnnamed = "balai name"

func ofName(p Profile) []todo.Task {
	if p.Code == "" || p.IsIdentified() {
		return nil
	}
	who := todo.Assignees{Roles: []domain.Role{domain.Head, domain.AdminIT}, May: domain.SetUp}
	return []todo.Task{{TaskItem: todo.TaskItem{Kind: BalaiUnnamed, Path: "/direktori/nama"}, For: who}}
}

// ZoneDiffers is the kind of the task to correct or confirm a time zone that is not that of the balai's region.
const ZoneDiffers = "balai zone"

func ofZone(r *todo.Reader, p Profile) []todo.Task {
	p.Region, p.Zone = p.Nameplate().Region, cmp.Or(p.Zone, r.Zone.String()) // the row of an earlier release lacks both
	if p.ExpectedZone() == "" {
		return nil
	}
	who := todo.Assignees{Roles: []domain.Role{domain.Head, domain.AdminIT}, May: domain.SetUp}
	return []todo.Task{{TaskItem: todo.TaskItem{Kind: ZoneDiffers, Path: "/direktori/nama"}, For: who}}
}

// NewLetterhead is the kind of the task to enter a letterhead after the balai was renamed. Words holds the new name.
const NewLetterhead = "letterhead"

// ofLetterhead asks until the newest letterhead has the new name, or began after the renaming and lacks the old one.
func ofLetterhead(r *todo.Reader, p Profile) ([]todo.Task, error) {
	old := OldName{Name: p.ListedName()} // the first profile notes no earlier name
	if len(p.Earlier) > 0 {
		old = p.Earlier[0]
	}
	if old.Name == "" || p.Name == "" {
		return nil, nil
	}
	settings, err := letter.SettingsRow.Value(r.Tx)
	if err != nil || len(settings.Heads) == 0 { // the default letterhead follows the name
		return nil, err
	}
	var head letter.Letterhead
	for _, h := range settings.Heads {
		if h.From >= head.From {
			head = h
		}
	}
	lines, _ := p.Nameplate().UpdateLetterhead(head.Lines, head.Place)
	text := strings.Join(lines, " ")
	hasOld := mentions(text, old.Name)
	onlyWithinOld := hasOld && mentions(old.Name, p.Name) && !mentions(p.Name, old.Name)
	isOlder := !old.Until.IsZero() && head.From < string(domain.DayOf(old.Until.In(r.Zone)))
	if mentions(text, p.Name) && !onlyWithinOld || !hasOld && !isOlder {
		return nil, nil
	}
	e := todo.TaskItem{Kind: NewLetterhead, Words: p.Name, Since: old.Until, Path: "/surat/pengaturan?kop=" + url.QueryEscape(p.Name)}
	return []todo.Task{{TaskItem: e, For: todo.Assignees{Roles: todo.Chiefs, May: domain.SetUp}}}, nil
}

// mentions ignores letter case, spaces and punctuation.
func mentions(text, name string) bool {
	bare := strings.NewReplacer(" ", "", ".", "", ",", "", `"`, "", "“", "", "”", "")
	return strings.Contains(bare.Replace(strings.ToLower(text)), bare.Replace(strings.ToLower(name)))
}
