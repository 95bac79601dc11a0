package web

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/parts/sliceutil"
)

// CaseFileWithTasks reads the case of this visit and what waits in it, unless the page has done so.
func (v *PageRequest) CaseFileWithTasks() (f CaseFile, err error) {
	if v.framed == nil {
		if _, err := v.CaseFile(); err != nil {
			return f, err
		}
	}
	if f = *v.framed; f.Initials == "" && f.Tasks == nil {
		f.Tasks, err = v.site.cfg.TaskIndex.InCase(v.Ctx, v.By, v.CaseID())
		v.framed = &f
	}
	return f, err
}

const FrontNotes = 4

// MayEdit reports whether the reader may change the case now.
func (f CaseFile) MayEdit() bool { return f.Can(domain.WriteCase) && f.Editable() }

// MayAdd reports whether the reader may add to the case now.
func (f CaseFile) MayAdd() bool {
	return f.Can(domain.AddToCase) && f.Case.State != domain.HandedOver && f.Case.State != domain.Closed
}

// MayCare is MayAdd for what needs the person to be here.
func (f CaseFile) MayCare() bool { return f.Can(domain.AddToCase) && f.Case.InCare() }

// TakesConfidentialityInTransfer reports whether a secrecy group can be added to a case that is being transferred.
// If the stage is not known, the use case decides: that must not keep anybody from protecting a person.
func (f CaseFile) TakesConfidentialityInTransfer(v *PageRequest) bool {
	h, err := v.site.cfg.Handoffs.Get(v.Ctx, v.By, f.Case.Handoff)
	v.WarnIf(err, "the stage of a transfer is not known")
	follows := caseload.ConfidentialityFollowsAt(h.Stage) || h.CareContinues()
	return err != nil || follows
}

// MayRecordDeath reports whether the reader may record, correct or take back a death.
func (f CaseFile) MayRecordDeath() bool {
	return f.Can(domain.WriteCase) && (f.Case.InCare() || f.Case.State == domain.Closed)
}

func (f CaseFile) taskPages() []string {
	if f.Tasks == nil {
		return nil
	}
	return f.Tasks.Pages()
}

func (f CaseFile) IsUnread(n domain.Note) bool {
	return slices.ContainsFunc(f.Dues, func(d care.Due) bool { return d.ID == care.ID(n.ID) })
}

// CasePath is the address of a page of the case of this visit.
func (v *PageRequest) CasePath(parts ...string) string {
	return "/kasus/" + strings.Join(append([]string{string(v.CaseID())}, parts...), "/")
}

// CaseFile is a case as its pages show it, with the names that colleagues have today.
type CaseFile struct {
	caseload.Frame
	caseload.Situation // only on pages that read it

	Names      map[domain.UserID]string
	Colleagues []domain.Colleague

	Tasks     CaseTasks  // see CaseFileWithTasks
	ShortPath *ShortPath // on the first page of the case only; nil: all seven stages
}

// CaseFile reads the case of this visit.
func (v *PageRequest) CaseFile() (CaseFile, error) {
	o, err := v.site.cfg.Cases.Frame(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return CaseFile{}, err
	}
	v.NameCase(o.Case, o.Person, o.Initials)
	f := CaseFile{Frame: o}
	f.Names, f.Colleagues = v.ColleaguesByID()
	v.framed = &f
	return f, nil
}

// NameCase makes the page say whose file it is. A caseworker with forty tabs open must
// not write into the wrong file. Of somebody who was handed over only initials are known.
func (v *PageRequest) NameCase(c domain.Case, p domain.Person, initials string) {
	v.subjectBorn, _ = p.Born()
	v.subjectAgedUntil = c.AgedUntil(v.Now().In(v.Zone))
	parts := []string{cmp.Or(initials, p.Name()), c.Number}
	if b, known := p.Born(); known && initials == "" {
		parts = append(parts, v.AgeWords(b))
	}
	v.Subject, v.alert = strings.Join(parts, " · "), c.Alert
}

// AboutCase has the page say whose file a case is, to whoever may read it.
func (v *PageRequest) AboutCase(id domain.CaseID) {
	if !v.May(domain.ReadCase) {
		return
	}
	o, err := v.site.cfg.Cases.Get(v.Ctx, v.By, id)
	if err != nil {
		v.Log.Warn("a page cannot say whose case it is about", "request", v.RequestID, "err", err)
		return
	}
	v.NameCase(o.Case, o.Person, o.Initials)
	v.alert = o.Protection.Warning()
}

// MayCorrect reports whether the reader may correct the case's fields and its person's identity, also after it was closed.
func (f CaseFile) MayCorrect() bool {
	return f.MayEdit() || f.Can(domain.WriteCase) && f.Case.State == domain.Closed
}

// MayAddLate reports whether the reader may add notes and documents to a case that is closed.
func (f CaseFile) MayAddLate() bool {
	return f.Can(domain.AddToCase) && f.Case.State == domain.Closed && !f.Case.RegisteredInError()
}

func (f CaseFile) MomentsOf(kind string) []caseload.TimelineEntry {
	return sliceutil.Filter(f.Moments, func(m caseload.TimelineEntry) bool { return m.Kind() == kind })
}

// turns reports whether a moment changes the story so much that it stands among the notes.
func turns(m caseload.TimelineEntry) bool {
	if m.Step != nil {
		return slices.Contains([]string{domain.WasReceived, domain.WentAway, domain.WentBack, domain.WasClosed, domain.WasReopened}, m.Step.What)
	}
	return m.Move != nil || m.Care != nil && m.Care.What == care.MomentIncident
}

// LatestStory is the newest notes with the turns between them, and apart from these all else that happened.
func (f CaseFile) LatestStory() (story, rest []caseload.TimelineEntry) {
	notes, others := 0, 0
	for _, m := range f.Moments {
		switch {
		case m.Note != nil:
			if notes++; notes <= FrontNotes {
				story = append(story, m)
			}
		case m.IsRepeat():
		case turns(m) && notes < FrontNotes && others < FrontNotes:
			story, others = append(story, m), others+1
		default:
			rest = append(rest, m)
		}
	}
	return story, rest
}

func (f CaseFile) TakesConsent() bool {
	return f.Can(domain.WriteCase) && f.Case.State != domain.HandedOver && f.Case.State != domain.Closed
}

// AnswersForPerson reports whether this balai answers for the person, and the reader for the case.
func (f CaseFile) AnswersForPerson() bool {
	return f.Can(domain.WriteCase) && f.Case.State != domain.HandedOver && f.Case.State != domain.Arriving
}

// A ShortPath is what the page of a case shows in a mode that does not walk all of ATENSI.
type ShortPath struct {
	Steps    []string // ids of their words
	Assesses bool     // a rapid assessment comes before the referral
}

// RefersNext reports whether all that the mode does before a referral is done.
func (f CaseFile) RefersNext() bool {
	return f.ShortPath != nil && (!f.ShortPath.Assesses || f.Reached[domain.RapidAssessed])
}

var shortPaths = map[domain.Mode]*ShortPath{
	domain.SRP: {
		Steps: []string{"path.register", "path.inform", "path.done"},
	},
	domain.SEP: {
		Steps:    []string{"path.register", "path.assess", "path.help", "path.done"},
		Assesses: true,
	},
}

// ShortPathOf is nil for a case that shows all seven stages. A mode never hides work that has begun.
func (v *PageRequest) ShortPathOf(f CaseFile) (*ShortPath, error) {
	c := f.Case
	if c.Stage != domain.Access && (c.Stage != domain.Termination || f.Beneficiary) || f.Reached[domain.Planned] {
		return nil, nil
	}
	ofBalai, err := v.site.cfg.Cases.BalaiMode()
	mode := caseload.ModeOfCase(c, ofBalai)
	if mode == domain.SRP && f.Bed != "" {
		mode = domain.SEP
	}
	return shortPaths[mode], err
}

// TaskCourses is what Config.TaskIndex needs besides Tasks, for lists to name the work of a stage.
type TaskCourses interface {
	CourseOf(ctx context.Context, by domain.Actor, cases *caseload.Cases, id domain.CaseID) (caseload.ListedCourse, error)
}

// ListedCaseFile has only what decides the next work of a case. It is zero unless the visitor may read the case.
func (v *PageRequest) ListedCaseFile(id domain.CaseID) (f CaseFile, err error) {
	tasks, ok := v.site.cfg.TaskIndex.(TaskCourses)
	if !ok || !v.May(domain.Find) {
		return f, nil
	}
	listed, err := tasks.CourseOf(v.Ctx, v.By, v.site.cfg.Cases, id)
	if err != nil {
		return f, err
	}
	f.Case, f.Bed, f.Course = listed.Case, listed.Bed, listed.Course
	f.ShortPath, err = v.ShortPathOf(f)
	return f, err
}
