package desk

import (
	"context"
	"io"
	"time"

	"serasi/node/casework"
)

// Letters are the use cases on letters and their register. letter.Service is one.
// Every method decides about permissions itself and writes its audit line. The
// kinds of its errors are Invalid with the fields, NotFound, Forbidden, and
// Conflict, which carries both versions if an edit was stale.
type Letters interface {
	LetterFiles
	LetterOffice
	// Verify says to anybody whether a letter is genuine, and nothing of a
	// person. TooMany if the same place asks too often.
	Verify(p casework.LetterProof) (casework.LetterVerdict, error)
}

// LetterFiles writes letters and takes them through the office.
type LetterFiles interface {
	List(ctx context.Context, by casework.Actor, q casework.LetterQuery) (casework.Page[casework.LetterCard], error)
	Begin(ctx context.Context, by casework.Actor, in casework.NewLetter) (casework.LetterView, error)
	Get(ctx context.Context, by casework.Actor, id casework.LetterID) (casework.LetterView, error)
	Print(ctx context.Context, by casework.Actor, id casework.LetterID) (casework.LetterView, error)
	Edit(ctx context.Context, by casework.Actor, id casework.LetterID, version uint64, p casework.LetterPatch) (casework.LetterView, error)
	Act(ctx context.Context, by casework.Actor, id casework.LetterID, version uint64, act casework.LetterAct, words string) (casework.LetterView, error)
	Correct(ctx context.Context, by casework.Actor, id casework.LetterID) (casework.LetterView, error)
	Attach(ctx context.Context, by casework.Actor, id casework.LetterID, version uint64, doc casework.DocumentID) (casework.LetterView, error)
}

// LetterOffice is the register and what the office has set up.
type LetterOffice interface {
	Register(ctx context.Context, by casework.Actor, year string) ([]casework.RegisterEntry, error)
	RegisterCSV(ctx context.Context, by casework.Actor, year string, w io.Writer) error
	Settings(ctx context.Context, by casework.Actor) (casework.LetterSettings, error)
	SetUp(ctx context.Context, by casework.Actor, version uint64, s casework.LetterSettings) (casework.LetterSettings, error)
}

// Reports are the use cases on monthly reports. report.Service is one. Every
// method decides about permissions itself and writes its audit line.
type Reports interface {
	Months(ctx context.Context, by casework.Actor, last casework.Month) ([]casework.MonthLine, error)
	Get(ctx context.Context, by casework.Actor, month casework.Month, outside bool) (casework.Report, error)
	Behind(ctx context.Context, by casework.Actor, month casework.Month, code, cursor string) (casework.Behind, error)
	Entries(ctx context.Context, by casework.Actor, month casework.Month) (casework.Entries, error)
	Enter(ctx context.Context, by casework.Actor, version uint64, in casework.Entries) (casework.Entries, error)
	Sign(ctx context.Context, by casework.Actor, month casework.Month, hash string) (casework.Report, error)
	Companion(ctx context.Context, by casework.Actor, month casework.Month, user casework.UserID) (casework.Companion, error)
	Tell(ctx context.Context, by casework.Actor, month casework.Month, words string) error
	Download(ctx context.Context, by casework.Actor, month casework.Month, format string, outside bool, l casework.Language) (casework.File, error)
	People(ctx context.Context, by casework.Actor, month casework.Month, code, format string, l casework.Language) (casework.File, error)
	Office
}

// Office are the registers that a balai keeps about itself: who works there, and
// who complained. report.Service is one.
type Office interface {
	Staff(ctx context.Context, by casework.Actor, gone bool) ([]casework.Staff, error)
	OneOfStaff(ctx context.Context, by casework.Actor, id string) (casework.Staff, error)
	AddStaff(ctx context.Context, by casework.Actor, in casework.NewStaff) (casework.Staff, error)
	ChangeStaff(ctx context.Context, by casework.Actor, id string, version uint64, in casework.NewStaff) (casework.Staff, error)
	Complain(ctx context.Context, by casework.Actor, in casework.NewComplaint) (casework.Complaint, error)
	Complaints(ctx context.Context, by casework.Actor, open bool, cursor string) (casework.Page[casework.Complaint], error)
	Complaint(ctx context.Context, by casework.Actor, id string) (casework.Complaint, error)
	AnswerComplaint(ctx context.Context, by casework.Actor, id string, version uint64, words string) (casework.Complaint, error)
}

// Imports are the use cases on tables that come in and archives that go out.
// exchange.Service is one. Every method decides about permissions itself and writes
// its audit line.
type Imports interface {
	Upload(ctx context.Context, by casework.Actor, name string, r io.Reader) (casework.Upload, error)
	Uploads(ctx context.Context, by casework.Actor) ([]casework.Upload, error)
	// Get waits for as long as patience for work under way to end.
	Get(ctx context.Context, by casework.Actor, id casework.ImportID, patience time.Duration) (casework.Upload, error)
	Rows(ctx context.Context, by casework.Actor, id casework.ImportID, state, cursor string) (casework.Page[casework.ImportRow], error)
	Map(ctx context.Context, by casework.Actor, id casework.ImportID, version uint64, m casework.Mapping) (casework.Upload, error)
	Start(ctx context.Context, by casework.Actor, id casework.ImportID, version uint64, doubles bool) (casework.Upload, error)
	Undo(ctx context.Context, by casework.Actor, id casework.ImportID, version uint64) (casework.Upload, error)
	Discard(ctx context.Context, by casework.Actor, id casework.ImportID, version uint64) error
	Archive(ctx context.Context, by casework.Actor, id casework.CaseID, kind string) (casework.Archive, error)
	Feed(ctx context.Context, by casework.Actor, o casework.FeedOrder) (casework.File, error)
}
