package features_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

const dutyPhone = "0800-0000-0114"

// An acceptedTransfer is a resident on amoxicillin and without allergies, whose file has reached the destination.
type acceptedTransfer struct {
	*nodetest.Cluster
	sender, next resident
	id           domain.HandoffID
	amoxicillin  care.ID
}

func withAcceptedTransfer(t *testing.T, test func(acceptedTransfer)) {
	virtual.TestAt(t, jan(2, 5, 0), func(t *testing.T) { test(acceptTransfer(t, "TMG", "GWA", "MGL")) })
}

func acceptTransfer(t *testing.T, members ...string) acceptedTransfer {
	s := acceptedTransfer{Cluster: nodetest.Start(t, nil, members...)}
	s.sender, s.next = firstResident(t, s.Of("TMG")), resident{Balai: s.Of("GWA"), t: t}
	s.setPhone()
	s.sender.setAllergies(object{})
	s.amoxicillin = s.sender.add(order("Amoksisilin", "1", "05:00"))
	s.id = s.sender.Offer(s.sender.id, "GWA", nil).ID
	s.next.WaitStage(s.id, "offered")
	s.next.Act(s.id, "accept", object{"worker": s.next.Worker()})
	s.next.WaitPacket(s.id)
	s.sender.WaitStage(s.id, "accepted")
	s.next.id = s.next.Handoff(s.id).Case
	s.waitCopy(referral.CopyCurrent, "")
	s.waitMissing()
	return s
}

func (s acceptedTransfer) setPhone() {
	var profile directory.Profile
	s.sender.Must("head", http.MethodGet, "/directory/own", nil, &profile)
	profile.Phone = dutyPhone
	s.sender.Must("head", http.MethodPut, "/directory/own", nodetest.At{Version: profile.Version, Body: profile}, nil)
}

func (s acceptedTransfer) waitCopy(state referral.CopyState, cause referral.Cause) (c referral.Copy) {
	s.T.Helper()
	s.WaitFor("a copy that is "+string(state)+" "+string(cause), func() bool {
		c = s.next.Handoff(s.id).Copy
		return c.State == state && c.Cause == cause
	})
	return c
}

func (s acceptedTransfer) waitMissing(kinds ...referral.ChangeKind) (d referral.Delivery) {
	s.T.Helper()
	s.WaitFor("the sender to see what is missing", func() bool {
		d = s.sender.Handoff(s.id).Delivery
		return d.To == "GWA" && slices.Equal(d.Missing, kinds)
	})
	return d
}

// follows fails unless a change is at the other end within ten seconds of virtual time.
func (s acceptedTransfer) follows(what string, arrived func() bool) {
	s.T.Helper()
	written := time.Now()
	s.WaitFor(what, arrived)
	if took := time.Since(written); took > 10*time.Second {
		s.T.Errorf("%s took %s", what, took)
	}
}

func (r resident) hasNote(text string) bool {
	return slices.ContainsFunc(r.Notes(r.id), func(n domain.Note) bool { return n.Text == text })
}

func (r resident) allergicTo() string {
	if a := r.chart("").Allergies; a != nil {
		return a.Data.To
	}
	return "not known"
}

func (r resident) died() domain.Day {
	overview, err := r.Case(r.id)
	if err != nil {
		r.t.Fatal(err)
	}
	return overview.Case.Died
}

func (r resident) restrict() {
	r.Must("head", http.MethodPut, r.path("/restriction"), object{"why": "diminta oleh orangnya"}, nil)
}

func TestChangesFollowWithoutAMajority(t *testing.T) {
	virtual.TestAt(t, jan(2, 5, 0), func(t *testing.T) {
		s := acceptTransfer(t, "TMG", "GWA", "MGL", "KPG", "PLU")
		s.next.same(s.next.allergicTo(), "not known")
		s.Kill("MGL", "KPG", "PLU")

		s.sender.write(taken(s.amoxicillin, "05:00"))
		s.follows("the dose", func() bool { return s.next.chart("").Rows[0].Slots[0].State == care.DoseTaken })
		s.sender.step(s.amoxicillin, "/stop", object{"why": "ruam"})
		s.follows("the stop", func() bool { return s.next.chart("").List[0].Data.Step == 2 })
		s.sender.setAllergies(object{"to": "amoksisilin"})
		s.follows("the allergy", func() bool { return s.next.allergicTo() == "amoksisilin" })
		s.sender.add(order("Fenitoin", "1", "14:00"))
		s.follows("the new medicine", func() bool { return len(s.next.chart("").List) == 2 })
		s.sender.Note(s.sender.id, "progress", "kejang semalam")
		s.follows("the sender's note", func() bool { return s.next.hasNote("kejang semalam") })
		s.next.Note(s.next.id, "progress", "kamar sudah siap")
		s.follows("the destination's note", func() bool { return s.sender.hasNote("kamar sudah siap") })
		s.waitCopy(referral.CopyCurrent, "")

		s.sender.Act(s.id, "depart", nil)
		s.follows("the sender's last word", func() bool { return s.next.Handoff(s.id).Copy.State == referral.CopyComplete })
		s.next.same([]any{s.next.Handoff(s.id).Stage, s.next.chart("").Incomplete}, "[accepted false]")
		s.waitMissing()
	})
}

func TestBothEndsKnowWhatHasNotArrived(t *testing.T) {
	withAcceptedTransfer(t, func(s acceptedTransfer) {
		s.Cut("TMG")
		s.sender.setAllergies(object{"to": "amoksisilin"})
		s.sender.Note(s.sender.id, "progress", "ruam")
		s.waitMissing(referral.ChangeMedicines, referral.ChangeNotes)
		off := s.waitCopy(referral.CopyIncomplete, referral.CausePeerOff)
		s.next.same(off.Phone, dutyPhone)
		s.next.same([]any{off.AsOf.IsZero(), s.next.chart("").Copy.Cause, s.next.allergicTo()}, "[false peer-off not known]")
		s.next.wantOnPage("worker", "/rujukan/"+string(s.id), "Berkas mungkin belum lengkap", "mati atau tidak tersambung", dutyPhone)
		s.next.wantOnPage("worker", "/kasus/"+string(s.next.id)+"/obat", "Obat dan alergi mungkin belum lengkap", dutyPhone)
		s.sender.wantOnPage("head", "/rujukan/"+string(s.id)+"/berangkat", "Belum sampai di", "obat, pemberian obat atau alergi; catatan")

		s.sender.Act(s.id, "depart", nil)
		s.WaitFor("the task to phone", func() bool { return len(s.sender.tasks("worker", tasklist.RecordUnheard)) == 1 })
		s.Heal("TMG")
		s.waitCopy(referral.CopyComplete, "")
		s.waitMissing()
		s.next.same([]any{s.next.allergicTo(), len(s.sender.tasks("worker", tasklist.RecordUnheard))}, "[amoksisilin 0]")
		s.next.wantOnPage("worker", "/rujukan/"+string(s.id), "lengkap per ")
		s.Check()
	})
}

func TestOnlyWhatIsVitalFollowsARestriction(t *testing.T) {
	withAcceptedTransfer(t, func(s acceptedTransfer) {
		s.sender.Act(s.id, "depart", nil)
		s.waitCopy(referral.CopyComplete, "")
		s.next.same(s.next.allergicTo(), "")
		s.Cut("TMG")
		s.sender.Note(s.sender.id, "progress", "cerita keluarganya")
		s.sender.setAllergies(object{"to": "amoksisilin"})
		s.sender.restrict()
		s.Heal("TMG")
		s.waitCopy(referral.CopyIncomplete, referral.CauseWithheld)
		s.sender.same(s.waitMissing(referral.ChangeNotes).Cause, "withheld")
		s.next.same([]any{s.next.allergicTo(), s.next.hasNote("cerita keluarganya")}, "[amoksisilin false]")

		s.next.Act(s.id, "receive", nil)
		s.waitCopy(referral.CopyComplete, "")
		s.next.same(s.next.hasNote("cerita keluarganya"), "true")
	})
}

func TestNothingFollowsARestrictionBeforeTheDeparture(t *testing.T) {
	withAcceptedTransfer(t, func(s acceptedTransfer) {
		s.Cut("TMG")
		s.sender.setAllergies(object{"to": "amoksisilin"})
		s.sender.restrict()
		s.Heal("TMG")
		s.waitCopy(referral.CopyIncomplete, referral.CauseWithheld)
		s.next.same(s.next.allergicTo(), "not known")
	})
}

func TestADeathOnTheRoadIsInTheFileAndCanBeTakenBack(t *testing.T) {
	withAcceptedTransfer(t, func(s acceptedTransfer) {
		s.sender.Act(s.id, "depart", nil)
		s.sender.post("/death", object{"day": "2027-01-02"}, nil)
		s.follows("the death", func() bool { return s.next.died() == "2027-01-02" })
		s.waitMissing()
		s.sender.Must("worker", http.MethodPost, s.sender.path("/death/take-back"), object{"why": "salah orang"}, nil)
		s.follows("the correction", func() bool { return s.next.died() == "" })
		s.next.Act(s.id, "receive", nil)
		s.sender.WaitStage(s.id, "received")
		s.WaitLate()
		s.next.same([]any{s.sender.died(), s.next.died()}, "[ ]")
		s.Check()
	})
}

func TestADeathThatIsHeardLateCountsFromItsEntry(t *testing.T) {
	withAcceptedTransfer(t, func(s acceptedTransfer) {
		s.sender.add(order("Metformin", "1", "05:10"))
		s.sender.Act(s.id, "depart", nil)
		s.next.WaitStage(s.id, "departed")
		s.waitMissing()
		arrival := referral.NewHandoffNote{Kind: referral.NoteArrived, Text: "lelah"}
		s.next.Must("worker", http.MethodPost, "/handoffs/"+string(s.id)+"/notes", arrival, nil)
		s.Cut("TMG")
		s.sender.post("/death", object{"day": "2027-01-02"}, nil)
		virtual.Sleep(time.Until(jan(2, 5, 12)))
		s.Heal("TMG")
		s.WaitFor("the death", func() bool { return s.next.died() == "2027-01-02" })
		slots := slotsOf(s.next.chart(""))
		s.next.same(count(slots, func(slot care.Slot) bool { return slot.Name == "Metformin" && slot.State == "away" }), "1")
	})
}

func TestConfidentialityFollowsWithTheEntriesThatNeedIt(t *testing.T) {
	withAcceptedTransfer(t, func(s acceptedTransfer) {
		s.sender.GrantAllToHead()
		s.sender.browser("head").open("/kasus/"+string(s.sender.id)+"/rahasia").send("secrecy", "HIV")
		s.follows("the confidentiality", func() bool {
			return s.next.Do("head", http.MethodGet, s.next.path(""), nil, nil) != nil
		})
		s.next.GrantAllToHead()
		there, err := s.next.Case(s.next.id)
		s.next.same([]any{there.Case.Confidentiality, err}, "[[HIV] <nil>]")
	})
}

func TestARestoredDestinationGetsTheChangesAgain(t *testing.T) {
	t.Run("started as it is", func(t *testing.T) { revertDestination(t, func(*nodetest.Balai) {}) })
	t.Run("after a rejoin", func(t *testing.T) { revertDestination(t, func(b *nodetest.Balai) { b.Rejoin() }) })
}

func revertDestination(t *testing.T, beforeStart func(*nodetest.Balai)) {
	withAcceptedTransfer(t, func(s acceptedTransfer) {
		s.next.Stop()
		disk := s.next.Image()
		s.next.Start()
		s.sender.setAllergies(object{"to": "amoksisilin"})
		s.WaitFor("the allergy", func() bool { return s.next.allergicTo() == "amoksisilin" })
		s.waitMissing()
		s.next.Stop()
		s.next.PutBack(disk)
		beforeStart(s.next.Balai)
		s.next.Start()
		s.WaitFor("the allergy again", func() bool {
			if s.next.Checkup().Has("ledger.reverted") { // a voter has noticed the older disk, and the admin does as the node says
				s.next.Stop()
				s.next.Rejoin()
				s.next.Start()
			}
			var chart medicines.MedicineChart
			err := s.next.Do("worker", http.MethodGet, s.next.path("/medicines"), nil, &chart)
			return err == nil && chart.Allergies != nil && chart.Allergies.Data.To == "amoksisilin"
		})
	})
}
