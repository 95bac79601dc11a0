package shift

import (
	"cmp"
	"context"
	"hash/maphash"
	"slices"
	"sync"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
)

// DailyNotes are progress notes about the residents of a house.
type DailyNotes struct {
	Day   domain.Day  `json:"day,omitempty" doc:"Without it: today"`
	Notes []DailyNote `json:"notes"`
}

// A DailyNote goes into the file of one person.
type DailyNote struct {
	Case   domain.CaseID `json:"case"`
	Text   string        `json:"text"`
	Danger danger.Kind   `json:"danger,omitempty" doc:"This is urgent: the kind of danger, such as other. It marks the person"`
}

// resendWithin is how long the same text by the same author counts as sent again, because its answer was lost.
const resendWithin = time.Hour

func distance(a, b time.Time) time.Duration { return max(domain.Since(a, b), domain.Since(b, a)) }

// AddNotes saves all notes or none. The error is Invalid with the fields, NotFound or Forbidden.
func (s *Service) AddNotes(ctx context.Context, by domain.Actor, id care.ID, in DailyNotes) error {
	return s.write(ctx, by, ofNotes, func(r request) error {
		dormitory, err1 := r.dormitory(id)
		day, err2 := s.recentDay(in.Day)
		err3 := checkList("notes", in.Notes, func(n DailyNote) domain.CaseID { return n.Case })
		if len(in.Notes) == 0 {
			err3 = domain.JoinFieldErrors(domain.FieldError{Field: "notes", Words: "write a note for at least one person"})
		}
		if err := cmp.Or(err1, err2, err3); err != nil {
			return err
		}
		for i, note := range in.Notes {
			if err := r.addNote(dormitory, note, day); err != nil {
				return within(domain.IndexedFieldName("notes", i), err)
			}
		}
		return nil
	})
}

func (r request) addNote(dormitory care.Dormitory, note DailyNote, day domain.Day) error {
	o, err := r.occupant(dormitory, note.Case)
	if o == nil || err != nil {
		return cmp.Or(err, notListed("case"))
	}
	at := r.timeOn(day)
	recent, err := r.recentNotes(*o)
	isSame := func(n caseload.BriefNote) bool {
		return n.Own && n.Text == note.Text && distance(n.At, cmp.Or(at, r.base.Now())) < resendWithin
	}
	if err != nil {
		return err
	}
	if sent, again := domain.First(recent, isSame); again {
		return o.MakeUrgent(sent.ID, note.Danger)
	}
	return o.AddNote(caseload.OwnNote{Text: note.Text, At: at, Danger: note.Danger})
}

func (r request) recentNotes(o occupant) (shown []caseload.BriefNote, _ error) {
	notes, err := r.oldNotes.writtenSince(r.tx, o.ID(), r.base.Now().AddDate(0, 0, -1))
	corrected := domain.Corrections(notes)
	for _, n := range notes {
		note, err := o.ReadNote(n)
		if err != nil {
			return nil, err
		}
		if note != nil && corrected[n.ID] == "" {
			shown = append(shown, *note)
		}
	}
	slices.SortFunc(shown, func(a, b caseload.BriefNote) int { return a.At.Compare(b.At) })
	return shown, err
}

// oldNotes remembers which notes are too old for a shift. The ids of notes are random, so without it each page
// would decrypt years of notes for every resident. It holds only hashes of ids.
type oldNotes struct {
	mu     sync.Mutex
	byCase map[domain.CaseID]oldIDs
}

type oldIDs struct {
	hashes []uint64  // sorted, and never changed once stored
	newest time.Time // when the last of them was written
}

// maxRemembered lets go of former residents now and then.
const maxRemembered = 2000

var idSeed = maphash.MakeSeed()

func (x *oldNotes) writtenSince(tx domain.Tx, id domain.CaseID, since time.Time) (recent []domain.Note, _ error) {
	x.mu.Lock()
	old := x.byCase[id]
	x.mu.Unlock()
	if !old.newest.Before(since) { // the clock was set back
		old = oldIDs{}
	}
	var aged []uint64
	err := domain.NotesTable.Scan(tx, id, "", func(row string, decode func(*domain.Note) error) (bool, error) {
		hash := maphash.String(idSeed, row)
		if _, isOld := slices.BinarySearch(old.hashes, hash); isOld {
			return true, nil
		}
		var note domain.Note
		err := decode(&note)
		if !note.Written.Before(since) {
			recent = append(recent, note)
			return true, err
		}
		aged = append(aged, hash)
		if note.Written.After(old.newest) {
			old.newest = note.Written
		}
		return true, err
	})
	if err == nil && len(aged) > 0 {
		old.hashes = slices.Concat(old.hashes, aged)
		slices.Sort(old.hashes)
		x.remember(id, old)
	}
	return recent, err
}

func (x *oldNotes) remember(id domain.CaseID, old oldIDs) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.byCase == nil || len(x.byCase) >= maxRemembered {
		x.byCase = map[domain.CaseID]oldIDs{}
	}
	x.byCase[id] = old
}
