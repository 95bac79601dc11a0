package simyear

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/client"
	"serasi/node/server/bench/simyear/truth"
)

type office struct {
	Office
	balai *truth.Balai
	beds  map[string][]string // ids, by ward and number
}

func (o *office) head() *client.Client       { return o.As(o.Head) }
func (o *office) supervisor() *client.Client { return o.As(o.Supervisor) }
func (o *office) onDuty() *client.Client     { return o.As(o.Workers[0].Login) }

// with binds the last argument of a method, so that it can be an entry.
func with[T any](do func(context.Context, T) error, arg T) func(context.Context) error {
	return func(ctx context.Context) error { return do(ctx, arg) }
}

// entries lists the work that belongs to no client.
func (o *office) entries(year truth.Period) []entry {
	b := o.balai
	list := []entry{onTime("own question", b.OwnQuestion, o.addOwnQuestion)}
	for _, e := range b.Staff {
		list = append(list, onTime("employee", max(e.From, year.First), with(o.addEmployee, e)))
	}
	for _, c := range b.Complaints {
		list = append(list, o.complaintEntries(c)...)
	}
	for _, trip := range b.Trips {
		list = append(list, onTime("trip", trip.Day, with(o.makeTrip, trip)))
	}
	for _, v := range b.Visitors {
		list = append(list, onTime("visitor", v.Day, with(o.serveVisitor, v)))
	}
	for _, r := range b.Requests {
		list = append(list, onTime("request", r.Day, with(o.answerRequest, r)))
	}
	for _, day := range b.Breaches {
		list = append(list, entry{"data breach", day, day + 1, with(o.noteBreach, day)})
	}
	return list
}

// addOwnQuestion changes the comprehensive assessment, but none of the questions of its score.
func (o *office) addOwnQuestion(ctx context.Context) error {
	forms, err := o.head().ListForms(ctx)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(forms.Items, func(f client.Form) bool { return f.Code == assessmentForm })
	if i < 0 {
		return errors.New("the node lists no comprehensive assessment")
	}
	form := forms.Items[i]
	form.Version = 0
	question := client.Field{Key: "air_bersih", Kind: "yesno", Label: client.Label{ID: "Ada air bersih?", EN: "Is there clean water?"}}
	form.Sections[0].Fields = append(form.Sections[0].Fields, question)
	return errOf(o.head().PutForm(ctx, form))
}

func deskLetter(field string) string { return string(rune('A' + slices.Index(truth.Fields, field))) }

func (o *office) addDesks(ctx context.Context) error {
	if len(o.balai.Visitors) == 0 {
		return nil
	}
	desks, err := o.head().ListDesks(ctx)
	for i, field := range truth.Fields {
		if err != nil {
			break
		}
		desks, err = o.head().SetDesk(ctx, desks.Version, client.Desk{
			Letter: deskLetter(field), Name: field, Bidang: field, Place: fmt.Sprint("Loket ", i+1), WaitMinutes: 15, ServeMinutes: 20,
		})
	}
	return err
}

func (o *office) addPartners(ctx context.Context) error {
	for i, p := range o.balai.Partners {
		if p.Entered != 0 {
			continue
		}
		agreement := client.Memo{Number: fmt.Sprintf("%d/PKS", i+1), Scope: "Rujukan", From: p.From.String(), Until: p.Until.String()}
		in := client.PartnerBody{Name: p.Name, Kind: "rumah sakit", Region: regencies[0].Code, Agreements: []client.Memo{agreement}}
		if p.Institution {
			in.Kind = "lks"
		}
		if p.AccreditedUntil != 0 {
			in.Grade, in.GradeUntil = "B", p.AccreditedUntil.String()
		}
		if _, err := o.head().AddPartner(ctx, in); err != nil {
			return fmt.Errorf("add a partner: %w", err)
		}
	}
	return nil
}

func (o *office) addEmployee(ctx context.Context, e truth.Employee) error {
	in := client.NewStaff{Name: e.Name, Profession: e.Profession, From: e.From.String()}
	if e.Until != truth.Never {
		in.Until = e.Until.String()
	}
	if e.CertifiedUntil != 0 {
		in.Certificates = []client.Certificate{{Kind: "kompetensi", Name: e.Profession, Until: e.CertifiedUntil.String()}}
	}
	return errOf(o.head().AddStaff(ctx, in))
}

func (o *office) complaintEntries(c truth.Complaint) []entry {
	var saved client.Complaint
	came := c.Answered.At(entryHour).Add(-time.Duration(c.Hours) * time.Hour)
	note := func(ctx context.Context) (err error) {
		saved, err = o.supervisor().Complain(ctx, client.NewComplaint{At: came, Way: "telepon", Topic: "fasilitas", Words: "Air sering mati."})
		return err
	}
	answer := func(ctx context.Context) error {
		return errOf(o.head().AnswerComplaint(ctx, saved.ID, saved.Version, client.AnswerComplaintInput{Answer: "Pompa sudah diperbaiki."}))
	}
	return []entry{{"complaint", c.Came, c.Came + 2, note}, onTime("answer to a complaint", c.Answered, answer)}
}

func (o *office) makeTrip(ctx context.Context, t truth.Trip) error {
	place := "Desa " + villages[int(t.Day)%len(villages)]
	trip, err := o.onDuty().PlanTrip(ctx, client.TripPlan{Kind: "visit", Day: t.Day.String(), Place: place, Purpose: "Penjangkauan"})
	if err != nil {
		return err
	}
	for i := range t.Met {
		met := client.Meeting{Name: fmt.Sprint("Warga Contoh ", i+1), Need: "basic", Helped: true}
		if _, err := o.onDuty().MeetPerson(ctx, trip.ID, met); err != nil {
			return err
		}
	}
	return errOf(o.onDuty().CloseTrip(ctx, trip.ID, client.TripReport{Report: "Semua dibantu di tempat."}))
}

var settlement = client.Settlement{Given: "Penjelasan tentang jaminan kesehatan", Destination: "Pulang ke rumah"}

func (o *office) serveVisitor(ctx context.Context, v truth.Visitor) error {
	staff := o.onDuty()
	ticket, err := staff.GiveTicket(ctx, client.Arrival{Desk: deskLetter(v.Field), Name: "Tamu Contoh", Need: "Bertanya", State: "called"})
	if err != nil {
		return err
	}
	end := client.TicketEnd{State: v.End, Rating: v.Rating}
	switch v.End {
	case "registered":
		opened, err := staff.RegisterVisitor(ctx, ticket.ID, client.VisitorSecrecy{})
		if err != nil {
			return err
		}
		return errOf(staff.SettleCase(ctx, opened.Case.ID, opened.Case.Version, settlement))
	case "referred":
		end.To = "Dinas Sosial"
	}
	return errOf(staff.EndTicket(ctx, ticket.ID, end))
}

func (o *office) answerRequest(ctx context.Context, r truth.Request) error {
	in := client.Submission{Need: "Tetangga perlu kursi roda.", Age: "adult", Place: "Desa Sidomulyo", Relation: "neighbour"}
	code, err := o.supervisor().TakeDownPublicRequest(ctx, in)
	if err != nil {
		return err
	}
	saved, err := o.supervisor().GetPublicRequest(ctx, code.ID)
	if err != nil {
		return err
	}
	end := client.RequestEnding{Outcome: "served", Bidang: r.Field, Answer: "Sudah dijelaskan lewat telepon."}
	return errOf(o.supervisor().ClosePublicRequest(ctx, code.ID, saved.Version, end))
}

func (o *office) noteBreach(ctx context.Context, day truth.Day) error {
	known := day.At(openingHour)
	saved, err := o.head().NoteIncident(ctx, client.NewBreach{
		How: "Daftar hadir tertinggal di aula.", Kinds: []string{"identitas"}, Measures: "Lembar sudah diambil.",
		Known: known, From: known.Add(-time.Hour), To: known,
	})
	if err != nil {
		return err
	}
	told := known.Add(time.Hour)
	done := client.BreachPatch{Closed: new(true), ToldAgency: &told, ToldPeople: &told}
	if _, err := o.head().ChangeIncident(ctx, saved.ID, saved.Version, done); err != nil {
		return err
	}
	return o.readNoticeAbout(ctx, saved.ID)
}

// readNoticeAbout takes a notice off the head's list.
func (o *office) readNoticeAbout(ctx context.Context, id string) error {
	notices, err := o.head().ListNotices(ctx)
	if err != nil {
		return err
	}
	for _, n := range notices.Items {
		if n.About == id {
			return o.head().DropNotice(ctx, n.ID)
		}
	}
	return nil
}
