package handoffui

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// noteSlugs are the words by which the notes on a handoff stand among its steps in an address.
var noteSlugs = map[referral.NoteKind]string{
	referral.NotePlanned:    planSlug,
	referral.NoteArrived:    "tiba",
	referral.NoteDiffers:    "berbeda",
	referral.NoteReconciled: "cocokkan",

	referral.NoteNotArrived:  "salah-tiba",
	referral.NoteNotDeparted: "salah-berangkat",
	referral.NoteStillHere:   "masih-di-sini",
	referral.NoteReturned:    "sudah-kembali",
}

func (h handoffView) mayNote(kind referral.NoteKind) bool { return slices.Contains(h.MayNote, kind) }

func (v *pageRequest) noteAct(h handoffView, kind referral.NoteKind) ui.Act {
	return ui.GoTo(h.path()+"/"+noteSlugs[kind], v.stepTitle(h.Handoff, noteSlugs[kind]))
}

// stepTitle names a step or a note. A return has other words at each end: the person is back, or has left again.
func (v *pageRequest) stepTitle(h referral.Handoff, slug string) string {
	if slug == noteSlugs[referral.NoteReturned] && h.Box == referral.In {
		return v.T("handoff.step.pergi-lagi")
	}
	return v.T("handoff.step." + slug)
}

// noteTitle says what a note has told.
func (v *pageRequest) noteTitle(h referral.Handoff, n referral.HandoffNote) string {
	if n.Kind == referral.NoteReturned && n.By == h.From {
		return v.T("handoff.note.kind.back")
	}
	return v.Code("handoff.note.kind", string(n.Kind))
}

// askedNote returns the kind of note that the address names, if the visitor may write it now.
func (v *pageRequest) askedNote(h referral.Handoff) (referral.NoteKind, bool) {
	return domain.First(h.MayNote, func(k referral.NoteKind) bool { return noteSlugs[k] == v.Part("langkah") })
}

// beginHandoffNote shows the form of a note. A journey's form begins with the note that it replaces.
func (v *pageRequest) beginHandoffNote(h referral.Handoff, kind referral.NoteKind) error {
	if kind == referral.NotePlanned {
		return v.showDeparture(v.stepForm(h, departSlug), h)
	}
	f := v.Form()
	if kind == referral.NoteArrived {
		when := cmp.Or(journey.StandingArrival(h), v.Now()).In(v.Zone)
		f.SetDate("when", when.Format(time.DateOnly))
		f.Set("clock", when.Format("15.04"))
		f.Set("text", notedCondition(h))
	}
	return v.showHandoffNote(f, h, kind)
}

func (v *pageRequest) showHandoffNote(f *ui.Form, h referral.Handoff, kind referral.NoteKind) error {
	return v.showAboutHandoff(f, h, noteSlugs[kind], handoffNoteForm(v, f, h, kind))
}

func (v *pageRequest) addHandoffNote(h referral.Handoff, kind referral.NoteKind) (err error) {
	if kind == referral.NotePlanned {
		return v.planJourney(h)
	}
	f, path := v.Form(), "/rujukan/"+string(h.ID)
	v.resolveNone(f, "text", noComplaints)
	if kind == referral.NoteArrived {
		v.questionArrivalTime(f, "when", h)
	}
	if f.Bad() {
		return v.showHandoffNote(f, h, kind)
	}
	in := referral.NewHandoffNote{Kind: kind, Text: f.Trim("text"), SureOfTime: isSureOfTime(f)}
	if kind.OfJourney() {
		typed := f.Date("when") + " " + parts.TypedTimeOfDay(f.Trim("clock"))
		in.When, err = time.ParseInLocation("2006-01-02 15:04", typed, v.Zone)
	}
	if err != nil {
		err = domain.JoinFieldErrors(in.Check()...)
	} else if kind == referral.NoteArrived {
		err = askIfSureOfArrival(f, h)
	}
	if err == nil {
		_, err = v.Handoffs.AddNote(v.Ctx, v.By, h.ID, in)
	}
	if errors.Is(err, domain.Conflict) {
		return v.Done(path, v.ErrorText(err))
	}
	return v.Finish(f, err, func(f *ui.Form) error { return v.showHandoffNote(f, h, kind) }, path, v.T("handoff.note.done"))
}

func (v *pageRequest) handoffNoteFacts(n referral.HandoffNote) (f parts.Facts) {
	if n.Kind.OfJourney() {
		f.At(v.T("handoff.note.when."+string(n.Kind)), n.When)
	}
	f.Add(v.T("handoff.note.escort"), n.Escort)
	f.Add(v.noteTextLabel(n.Kind), n.Text)
	return f
}

func (v *pageRequest) aboutNote(h referral.Handoff, kind referral.NoteKind) string {
	switch {
	case kind != referral.NoteReturned:
		return v.T("handoff.note.about." + string(kind))
	case h.Died:
		return v.T("lapse.died")
	case h.Box == referral.Out:
		return v.T("handoff.note.about.back")
	case journey.HasEnded(h):
		return v.T("handoff.note.about.left.ended")
	}
	return v.T("handoff.note.about.left")
}

// leavesAgain reports whether the note says that somebody in this balai's care travels back to the sender.
func leavesAgain(h referral.Handoff, kind referral.NoteKind) bool {
	isInCare := h.Box == referral.In && h.Case != "" && journey.Of(h).Place.IsAtDestination()
	return kind == referral.NoteReturned && isInCare && !h.Died
}

func hasOptionalText(kind referral.NoteKind) bool {
	return kind.TakesBack() || kind == referral.NoteReturned
}

func (v *pageRequest) noteTextLabel(kind referral.NoteKind) string {
	if hasOptionalText(kind) || kind == referral.NoteDeparted {
		return v.T("handoff.note.remark")
	}
	return v.T("handoff.note.text." + string(kind))
}

// doubtOfArrival is the id of the words with which staff confirm that the person is here, or "" if nothing speaks against that.
// Staff record no journey of somebody who needs no bed, and an arrival that stands was asked about before.
func doubtOfArrival(h referral.Handoff) string {
	switch {
	case journey.FollowsReturn(h):
		return "arrival.sure.returned"
	case h.NoDeparture && h.Residential && h.Arrived.IsZero():
		return "arrival.sure"
	}
	return ""
}

// askIfSureOfArrival returns a fault at the field "sure" for an arrival or a handover that is in doubt, until that is ticked.
func askIfSureOfArrival(f *ui.Form, h referral.Handoff) error {
	switch {
	case doubtOfArrival(h) == "" || f.Value("sure") != "":
		return nil
	case journey.FollowsReturn(h):
		return domain.JoinFieldErrors(domain.FieldError{Field: "sure", Words: "must be ticked, because a return of the person is recorded"})
	}
	return domain.JoinFieldErrors(domain.FieldError{Field: "sure", Words: "must be ticked, because the sender has recorded no departure"})
}

// aboutCancelling says where the person is recorded, and what a cancellation leaves as it is. It is "" for any other step.
func (v *pageRequest) aboutCancelling(h referral.Handoff, s stepLink) string {
	isCancelling := s.Act == "cancel" || s.Act == "confirm-cancel"
	if !isCancelling || h.Merger {
		return ""
	}
	if h.Died {
		return v.T("cancel.where.died")
	}
	place := journey.Of(h).Place
	switch {
	case place.IsAtDestination():
		place = journey.Arrived
	case place.IsOnTheRoad():
		place = journey.OnTheWay
	}
	return v.T("cancel.where."+string(place), "from", v.BalaiName(h.From), "to", v.BalaiName(h.To))
}

// isFinal reports whether the other balai is told of a step that nobody can take back.
func (s stepLink) isFinal() bool {
	return !s.Prepare && slices.Contains([]string{"receive", "withdraw", "cancel", "confirm-cancel"}, s.Act)
}

// undeliveredNote returns the newest note of this balai, if the other balai did not get it.
func (h handoffView) undeliveredNote() (referral.HandoffNote, bool) {
	for _, n := range slices.Backward(h.Notes) {
		if n.Delivery != "" {
			return n, n.Undelivered()
		}
	}
	return referral.HandoffNote{}, false
}
