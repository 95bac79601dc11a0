package handoff_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// moves hands a case on and returns it as it is there.
func (b *balai) moves(id domain.CaseID, to *balai) (domain.HandoffID, domain.CaseID) {
	b.t.Helper()
	h := b.offer(letter(to.code, id))
	to.sees(h, "offered")
	to.takes(h)
	to.act(h, "receive", referral.StepInput{})
	to.sees(h, "received")
	b.sees(h, "received")
	return h, to.get(h).Case
}

// disk is all of a node's disk, the ledger included.
type disk struct {
	backup
	rows    rows
	applied int
}

func (b *balai) snapshot() disk {
	b.logMu.Lock()
	defer b.logMu.Unlock()
	kept := backup{rows: maps.Clone(b.disk.now())}
	b.drawer.mu.Lock()
	defer b.drawer.mu.Unlock()
	kept.blobs = maps.Clone(b.drawer.blobs)
	return disk{kept, maps.Clone(b.rows), b.applied}
}

// turnBack starts the node on the disk of an earlier day. It knows if that is a copy.
func (b *balai) turnBack(to disk, copied bool) {
	b.t.Helper()
	b.stop()
	b.logMu.Lock()
	b.rows, b.applied = to.rows, to.applied
	b.logMu.Unlock()
	b.disk.set(to.backup.rows)
	b.drawer.mu.Lock()
	b.drawer.blobs, b.drawer.packets, b.drawer.parts = to.blobs, map[string][]byte{}, map[string][]byte{}
	b.drawer.mu.Unlock()
	if copied {
		if err := (store{b.disk, &life{}}).Update(b.t.Context(), handoff.MarkCopied); err != nil {
			b.t.Fatal(err)
		}
	}
	b.start()
}

// notes are the texts of a case here.
func (b *balai) notes(id domain.CaseID) (texts []string) {
	b.t.Helper()
	page, err := b.cases.Notes(b.t.Context(), head, id, "", 100)
	if err != nil {
		b.t.Fatal(err)
	}
	for _, n := range page.Items {
		texts = append(texts, n.Text)
	}
	slices.Sort(texts)
	return texts
}

func (b *balai) waitsFor(id domain.CaseID, text string) {
	b.t.Helper()
	b.until(text+" at "+string(b.code), func() bool { return slices.Contains(b.notes(id), text) })
}

// A person came to a balai, left, came again and left again. Whatever day the disk
// of that balai is put back to, they are at the one that has them, and there alone;
// and what is written where they were meanwhile follows them.
func TestRevertedDiskLeavesOneBalaiResponsible(t *testing.T) {
	days := []string{"before", "here", "gone", "here again", "on offer"}
	for day, name := range days {
		for _, how := range []string{"restored", "turned back", "copied"} {
			t.Run(name+", "+how, func(t *testing.T) {
				wait.Bubble(t, func(t *testing.T) {
					w := newWorld(t, 61, "MGL", "SRK", "GWA")
					mgl, srk, gwa := w.balai["MGL"], w.balai["SRK"], w.balai["GWA"]
					var disks []disk
					save := func() { srk.level(); disks = append(disks, srk.snapshot()) }
					home := mgl.open("SRK", "GWA")
					save()
					_, here := mgl.moves(home, srk)
					save()
					_, there := srk.moves(here, gwa)
					save()
					gwa.moves(there, srk)
					save()
					last := srk.offer(letter("GWA", here))
					gwa.sees(last, "offered")
					save()
					gwa.takes(last)
					gwa.act(last, "receive", referral.StepInput{})
					srk.sees(last, "received")
					w.settled()

					srk.setOnline(false)
					revertDisk(t, srk, disks[day], how)
					wrote := day > 0 // the case is on this disk
					if wrote {
						n := domain.Note{Kind: "progress", Text: "he called", At: srk.now(), Addendum: how != "turned back" || day == 4}
						wrote = addNoteOffline(t, srk, here, n, day == 2)
					}
					srk.setOnline(true)
					if how == "restored" {
						srk.reconciled()
					}
					wait.For(t, "the case to stand right", func() bool { return len(w.custodyFaults()) == 0 })
					w.settled()
					if wrote {
						gwa.waitsFor(there, "he called")
					}
					srk.note(srk.open(), "work goes on")
				})
			})
		}
	}
}

// revertDisk puts b back to an older disk. how is "restored", "turned back" or "copied".
func revertDisk(t *testing.T, b *balai, old disk, how string) {
	t.Helper()
	if how == "restored" {
		maps.DeleteFunc(old.backup.rows, func(k rowKey, _ []byte) bool { return handoff.IsSealingKey(k.t, k.owner, k.id) })
		b.restore(old.backup)
	} else {
		b.turnBack(old, how == "copied")
	}
}

// addNoteOffline reports whether b stored the note. b must refuse it if it knows that the person has left, and store it otherwise.
func addNoteOffline(t *testing.T, b *balai, id domain.CaseID, n domain.Note, knowsPersonIsGone bool) bool {
	t.Helper()
	_, err := b.cases.AddNote(t.Context(), head, id, n)
	if knowsPersonIsGone {
		if !errors.Is(err, domain.Conflict) {
			t.Errorf("a note about somebody who is gone: %v", err)
		}
		return false
	}
	if err != nil {
		t.Fatalf("a note with no line: %v", err)
	}
	return true
}

// A balai whose disk was set back, and that cannot know it, offers somebody who has
// left long ago. The ledger refuses, and the case is where it was; what the balai was
// told of the person meanwhile is there, too.
func TestOfferFromARevertedDiskIsRefused(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 66, "MGL", "SRK", "GWA")
		mgl, srk, gwa := w.balai["MGL"], w.balai["SRK"], w.balai["GWA"]
		id := srk.open("GWA", "MGL")
		srk.level()
		old := srk.snapshot()
		_, there := srk.moves(id, gwa)
		w.settled()
		srk.setOnline(false)
		srk.turnBack(old, false)
		if _, _, err := srk.cases.AddClaims(t.Context(), head, id,
			[]domain.IdentityDetail{{Kind: domain.DetailAlias, Value: "Ujang"}}); err != nil {
			t.Fatal(err)
		}
		h := srk.offer(letter("MGL", id))
		srk.setOnline(true)
		wait.For(t, "a word to who offered", func() bool { return srk.told(ledger.Offer, h) })
		wait.For(t, "the case to stand right", func() bool { return srk.theCase(id).State == domain.HandedOver })
		w.settled()
		wait.For(t, "what was said", func() bool {
			o, err := gwa.cases.Get(t.Context(), head, there)
			return err == nil && o.Person.Value(domain.DetailAlias) == "Ujang"
		})
		if got := mgl.get(h); got.ID != "" {
			t.Errorf("the offer is %s at MGL", got.Stage)
		}
	})
}

// A restored node without a line lets people write down care, and says why it lets
// them do no more; whom it registers since is surely its own.
func TestRestoredOfflineNodeAllowsAddendaAndNewCases(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 62, "MGL", "SRK", "GWA")
		mgl, gwa := w.balai["MGL"], w.balai["GWA"]
		gone, kept := mgl.open("GWA"), mgl.open("GWA")
		w.settled()
		saved := mgl.backup()
		_, there := mgl.moves(gone, gwa)
		w.settled()
		mgl.setOnline(false)
		mgl.restore(saved)
		for _, id := range []domain.CaseID{gone, kept} {
			_, err := mgl.cases.AddNote(t.Context(), head, id, domain.Note{Kind: "progress", Text: "x", At: mgl.now()})
			if !errors.Is(err, domain.Frozen) || !strings.Contains(err.Error(), "restored") {
				t.Errorf("a note that is no addendum: %v", err)
			}
			mgl.addendum(id, "she slept badly")
			service := care.Service{Day: domain.DayOf(mgl.now()), Component: care.Emergency, Activity: "makan", Base: "residensial"}
			if _, err := mgl.cases.Care().Services.Add(t.Context(), head, id, service); err != nil {
				t.Errorf("care that was given: %v", err)
			}
		}
		mgl.restart()
		fresh := mgl.open()
		mgl.note(fresh, "came today")
		need := "a bed"
		if _, err := mgl.cases.Edit(t.Context(), head, fresh, mgl.theCase(fresh).Version, domain.Patch{Need: &need}); err != nil {
			t.Errorf("who came after the restore: %v", err)
		}
		mgl.setOnline(true)
		mgl.reconciled()
		gwa.waitsFor(there, "she slept badly")
		if list, err := gwa.cases.Care().Services.List(t.Context(), head, there); err != nil || len(list) != 1 {
			t.Errorf("%d services followed the case: %v", len(list), err)
		}
		mgl.note(kept, "and life goes on")
		w.settled()
	})
}

// After a restore, staff type lost intakes in again from paper, with their original dates.
func TestBackdatedIntakeIsEditableAfterARestore(t *testing.T) {
	for name, comeBack := range map[string]func(*balai){
		"restored": func(b *balai) { b.restore(b.backup()) },
		"copied":   func(b *balai) { b.turnBack(b.snapshot(), true) },
		"restored by an earlier release": func(b *balai) {
			disk := b.snapshot()
			row := fmt.Appendf(nil, `{"old":%q}`, b.now().Format(time.RFC3339Nano))
			disk.backup.rows[rowKey{table.Settings, domain.NodeOwner, "restored"}] = row
			b.turnBack(disk, false)
		},
	} {
		t.Run(name, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				w := newWorld(t, 62, "MGL", "SRK", "GWA")
				mgl := w.balai["MGL"]
				before := []domain.CaseID{mgl.open(), mgl.openBackdated()}
				w.settled()
				mgl.setOnline(false)
				comeBack(mgl)
				retyped := mgl.openBackdated()
				for range 2 {
					mgl.note(retyped, "typed in from paper")
					for _, id := range before {
						if err := mgl.service.Editable(mgl.theCase(id)); !errors.Is(err, domain.Frozen) {
							t.Errorf("a case that may have left is not frozen: %v", err)
						}
					}
					mgl.restart()
				}
				mgl.turnBack(mgl.snapshot(), true)
				if err := mgl.service.Editable(mgl.theCase(retyped)); !errors.Is(err, domain.Frozen) {
					t.Errorf("in a second copy, a case that was opened since the first is not frozen: %v", err)
				}
			})
		})
	}
}

func (b *balai) openBackdated() domain.CaseID {
	b.t.Helper()
	c, _, _, err := b.cases.Open(b.t.Context(), head, domain.Intake{
		Claims:  []domain.IdentityDetail{{Kind: domain.DetailName, Value: canary}},
		Urgency: domain.NotUrgent,
		Basis:   domain.ByConsent,
		At:      b.now().AddDate(0, 0, -3),
	})
	if err != nil {
		b.t.Fatal(err)
	}
	return c.ID
}

// A note that is written while a person is on their way reaches whoever cares for
// them, however fast they moved on, and with a document.
func TestNotesWrittenDuringATransferReachTheResponsibleBalai(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 63, "MGL", "SRK", "GWA", "BKS", "TMS")
		mgl, srk, gwa, bks := w.balai["MGL"], w.balai["SRK"], w.balai["GWA"], w.balai["BKS"]
		home := mgl.open("SRK", "GWA", "BKS")
		h := mgl.offer(letter("SRK", home))
		srk.sees(h, "offered")
		srk.takes(h)
		mgl.setOnline(false)
		mgl.addendum(home, "she needs insulin")
		doc := domain.Document{Kind: "medical", Title: "letter", Media: "text/plain", Addendum: true}
		if _, err := mgl.cases.AddDocument(t.Context(), head, home, doc, strings.NewReader("insulin, twice a day")); err != nil {
			t.Fatal(err)
		}
		srk.act(h, "receive", referral.StepInput{})
		srk.sees(h, "received")
		_, second := srk.moves(srk.get(h).Case, gwa)
		_, third := gwa.moves(second, bks)
		mgl.setOnline(true)
		bks.waitsFor(third, "she needs insulin")
		wait.For(t, "its writer to see where it went", func() bool {
			page, err := mgl.cases.Notes(t.Context(), head, home, "", 100)
			return err == nil && slices.ContainsFunc(page.Items, func(n domain.Note) bool { return n.Addendum && n.Went == "BKS" })
		})
		w.settled()
		docs, err := bks.cases.Documents(t.Context(), head, third, "", 50)
		if err != nil || len(docs.Items) != 2 {
			t.Errorf("the case has %d documents (error: %v), want 2", len(docs.Items), err)
		}
	})
}

// A sealed file that was lost with the disk of its sender is known to be lost, at
// both ends, with what to do next; and nothing waits for it. The case itself may have
// been lost with it.
func TestLostPacketIsReportedAtBothEnds(t *testing.T) {
	for name, younger := range map[string]bool{"the backup has the case": false, "the case is younger than the backup": true} {
		t.Run(name, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				w := newWorld(t, 64, "MGL", "SRK", "GWA")
				mgl, srk := w.balai["MGL"], w.balai["SRK"]
				saved := mgl.backup()
				id := mgl.open("SRK")
				if !younger {
					saved = mgl.backup()
				}
				h := mgl.offer(letter("SRK", id))
				srk.sees(h, "offered")
				mgl.setOnline(false)
				srk.act(h, "accept", referral.StepInput{})
				srk.sees(h, "accepted")
				srk.act(h, "receive", referral.StepInput{})
				checkNoCopyWhileFetching(t, srk, h)
				mgl.restore(saved)
				mgl.setOnline(true)
				mgl.reconciled()
				checkBothEndsKnowOfLoss(t, mgl, srk, h)
				if !younger {
					w.settled()
				}
				mgl.restore(saved) // and the disk is lost once more, with what was known of that
				mgl.reconciled()
				wait.For(t, "the sender to know again", func() bool { return mgl.get(h).Packet == "lost" && mgl.get(h).Trouble != "" })
				if _, err := srk.service.Act(t.Context(), head, h, "receive", referral.StepInput{}); !errors.Is(err, domain.Conflict) {
					t.Errorf("an arrival without a file: %v", err)
				}
				mgl.act(h, "cancel", referral.StepInput{Reason: "gagal berangkat"})
				srk.sees(h, "cancelling")
				srk.act(h, "confirm-cancel", referral.StepInput{})
				mgl.sees(h, "cancelled")
				srk.sees(h, "cancelled")
				if mgl.get(h).Trouble != "" && !younger || srk.get(h).Trouble != "" {
					t.Errorf("trouble that is over: %q, %q", mgl.get(h).Trouble, srk.get(h).Trouble)
				}
				if !younger {
					mgl.moves(id, srk)
					w.settled()
				}
			})
		})
	}
}

func checkNoCopyWhileFetching(t *testing.T, srk *balai, h domain.HandoffID) {
	t.Helper()
	_, _, _, copyErr := srk.service.OpenPacket(t.Context(), "MGL", string(h)+"04")
	if !errors.Is(copyErr, handoff.ErrLost) || srk.get(h).Packet != "fetching" {
		t.Errorf("asked for a copy of what is still on its way to it, SRK says %v, and the packet is %s", copyErr, srk.get(h).Packet)
	}
}

// checkBothEndsKnowOfLoss waits until the sender mgl and the receiver srk show the packet as lost, and checks what their staff are told.
func checkBothEndsKnowOfLoss(t *testing.T, mgl, srk *balai, h domain.HandoffID) {
	t.Helper()
	wait.For(t, "both ends to know", func() bool {
		return srk.get(h).Packet == "lost" && srk.get(h).Trouble != "" && mgl.get(h).Packet == "lost" && mgl.get(h).Trouble != ""
	})
	if !strings.Contains(srk.get(h).Trouble, "the balai that sends it") || !strings.Contains(mgl.get(h).Trouble, "cancel") {
		t.Errorf("the sender reads %q, the other end %q", mgl.get(h).Trouble, srk.get(h).Trouble)
	}
	if !srk.told(ledger.Receive, h) {
		t.Error("who recorded the arrival was not told")
	}
}

// Both balai lose their disks after a person was received. The one that has them
// gets the file from those that still have copies.
func TestLostFileIsRebuiltFromTheCopiesOfOtherBalai(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 65, "MGL", "SRK", "GWA")
		mgl, srk, gwa := w.balai["MGL"], w.balai["SRK"], w.balai["GWA"]
		empty := gwa.backup()
		_, there := mgl.moves(mgl.open("SRK", "GWA", "MGL"), srk)
		srk.note(there, "walks again")
		w.settled()
		before := srk.backup()
		h, last := srk.moves(there, gwa)
		gwa.note(last, "only here")
		w.settled()
		srk.restore(before)
		srk.reconciled()
		gwa.restore(empty)
		gwa.reconciled()
		wait.For(t, "the file to be put together", func() bool { return gwa.get(h).Packet == "here" })
		w.settled()
		last = gwa.get(h).Case
		if c := gwa.theCase(last); c.State != domain.Open {
			t.Errorf("the case is %s", c.State)
		}
		if got := gwa.notes(last); !slices.Equal(got, []string{"first " + canary, "walks again"}) {
			t.Errorf("notes %q", got)
		}
		if gwa.get(h).Trouble == "" {
			t.Error("nobody is told that something may be missing")
		}
		gwa.note(last, "goes on")
		gwa.moves(last, mgl)
		w.settled()
	})
}
