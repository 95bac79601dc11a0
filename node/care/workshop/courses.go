package workshop

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
)

const maxCoursePlaces = 200

// CourseDetails are what people write about a course. All but Instructor is public.
type CourseDetails care.CourseDetails

// A Course is a row of Courses.
type Course struct {
	ID      care.ID `json:"id"`
	Version uint64  `json:"version"`
	CourseDetails
}

var CoursesTable = stored.Table[Course]{Name: table.Courses}

// The phases of a course.
const (
	Running = "berjalan"
	Planned = "rencana"
	Over    = "selesai"
)

// Phases are the phases in the order of the list.
var Phases = []string{Running, Planned, Over}

func (c Course) phase(today domain.Day) string {
	switch {
	case c.Cancelled || c.Until < today:
		return Over
	case c.From > today:
		return Planned
	}
	return Running
}

// A CourseView is a course as it stands today.
type CourseView struct {
	Course
	Phase        string              `json:"phase" doc:"rencana, berjalan or selesai"`
	Taken        int                 `json:"taken"`
	Free         int                 `json:"free"`
	Participants []CourseParticipant `json:"participants,omitempty" doc:"Of one course: those whom you may know by name"`
}

func (s *Service) courseView(c Course, taken int) CourseView {
	v := CourseView{Course: c, Phase: c.phase(s.cfg.Today()), Taken: taken}
	if v.Phase != Over {
		v.Free = max(0, c.Places-v.Taken)
	}
	return v
}

func loadCourse(tx domain.Tx, id care.ID) (c Course, taken int, err error) {
	if !domain.IsID(string(id)) {
		return c, 0, errNoRecord
	}
	if found, err := CoursesTable.Get(tx, domain.NodeOwner, id, &c); err != nil || !found {
		return c, 0, cmp.Or(err, errNoRecord)
	}
	taken, err = takenPlaces(tx, id)
	return c, taken, err
}

// AddCourse opens a course.
func (s *Service) AddCourse(ctx context.Context, by domain.Actor, in CourseDetails) (v CourseView, err error) {
	err = s.cfg.Write(ctx, by, access.RunCourses, "course", func(tx *domain.GuardedTx) error {
		v = s.courseView(Course{care.ID(s.cfg.NewID()), 1, in}, 0)
		return putCourse(tx, v)
	})
	return v, err
}

// ChangeCourse replaces the details of a course that by saw at version.
func (s *Service) ChangeCourse(
	ctx context.Context, by domain.Actor, id care.ID, version uint64, in CourseDetails,
) (v CourseView, err error) {
	err = s.cfg.Write(ctx, by, access.RunCourses, "course", func(tx *domain.GuardedTx) error {
		was, taken, err := loadCourse(tx, id)
		if err != nil {
			return err
		}
		if was.Version != version {
			return domain.Stale(was.CourseDetails, in)
		}
		v = s.courseView(Course{id, version + 1, in}, taken)
		return putCourse(tx, v)
	})
	return v, err
}

func putCourse(tx domain.Tx, v CourseView) error {
	var f domain.Checker
	f.Need("name", v.Name, domain.MaxValue)
	f.OneOf("trade", v.Trade, care.Trades...)
	f.NeedDay("from", v.From)
	f.NeedDay("until", v.Until)
	f.InOrder("until", v.From, v.Until)
	f.Text("instructor", v.Instructor, domain.MaxValue)
	checkCount(&f, "places", v.Places, maxCoursePlaces)
	if v.Places > 0 && v.Places < v.Taken {
		f.Addf("places", "must not be fewer than the participants")
	}
	if len(f) > 0 {
		return domain.JoinFieldErrors(f...)
	}
	return CoursesTable.Put(tx, domain.NodeOwner, v.ID, v.Course)
}

// A CourseList is a page of courses, the latest beginning first.
type CourseList struct {
	Items  []CourseView   `json:"items"`
	Next   string         `json:"next,omitempty"`
	Counts map[string]int `json:"counts" doc:"How many there are in each phase"`
	Total  int            `json:"total,omitempty" doc:"How many all pages have together"`
}

// Courses returns the courses in the phase q.Show, or without one all that are not over.
func (s *Service) Courses(_ context.Context, by domain.Actor, q Query) (list CourseList, err error) {
	err = s.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		var f domain.Checker
		f.OneOfOrEmpty("show", q.Show, Phases...)
		if err = cmp.Or(s.authorizer.CheckRead(tx, by, access.RunCourses, nil), domain.JoinFieldErrors(f...)); err == nil {
			list, err = s.courses(tx, q)
		}
		return err
	})
	return list, err
}

func (c Course) sortKey() paging.Key { return paging.By.TextDown(string(c.From) + string(c.ID)) }

func (s *Service) courses(tx domain.Tx, q Query) (CourseList, error) {
	counts := map[string]int{}
	all, err := CoursesTable.Rows(tx, domain.NodeOwner)
	cut, bad := paging.Cut(slices.DeleteFunc(all, func(c Course) bool {
		phase := c.phase(s.cfg.Today())
		counts[phase]++
		return phase != q.Show && (q.Show != "" || phase == Over)
	}), Course.sortKey, q.Cursor, q.Limit)
	page, unread := paging.Map(cut, func(c Course) (CourseView, error) {
		taken, err := takenPlaces(tx, c.ID)
		return s.courseView(c, taken), err
	})
	return CourseList{Items: page.Items, Next: page.Next, Counts: counts, Total: page.Total}, cmp.Or(err, bad, unread)
}

func (s *Service) openCourses(tx domain.Tx) (open []directory.OpenCourse, err error) {
	list, err := s.courses(tx, Query{})
	for _, c := range slices.Backward(list.Items) {
		open = append(open, directory.OpenCourse{
			Name:   c.Name,
			Trade:  c.Trade,
			From:   c.From,
			Until:  c.Until,
			Places: c.Places,
			Free:   c.Free,
		})
	}
	return open, err
}

// CourseTable returns the courses of a phase to be taken away.
func (s *Service) CourseTable(ctx context.Context, by domain.Actor, show string, lang domain.Language) (paging.Table, error) {
	t := paging.New("kursus", lang, "Kursus|Bidang|Mulai|Sampai|Tempat|Kosong", "Course|Trade|From|Until|Places|Free")
	list, err := s.Courses(ctx, by, Query{Show: show})
	for _, c := range list.Items {
		places, free := strconv.Itoa(c.Places), strconv.Itoa(c.Free)
		t.Rows = append(t.Rows, []string{c.Name, inWords(c.Trade, lang), string(c.From), string(c.Until), places, free})
	}
	return t, err
}
