package handoff_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// The suffixes by which the parts of a transfer are fetched.
const (
	thePacket      = ""
	theAddenda     = "02" // no longer served
	theLateAddenda = "03" // no longer served
	theCopy        = "04"
	theDocument    = "05"
	theChanges     = "07"
)

func (b *balai) serve(to domain.BalaiCode, h domain.HandoffID, part string) error {
	_, _, _, err := b.service.OpenPacket(b.t.Context(), to, string(h)+part)
	return err
}

func TestEachPartIsServedOnlyToTheEntitledBalaiAtEachStage(t *testing.T) {
	for stage, want := range map[string][]string{
		"offered":    nil,
		"accepted":   {"MGL to SRK " + thePacket, "SRK to MGL " + theCopy},
		"cancelling": {"MGL to SRK " + thePacket, "SRK to MGL " + theCopy},
		"received":   {"MGL to SRK " + thePacket, "MGL to SRK " + theCopy},
	} {
		wait.Bubble(t, func(t *testing.T) {
			s := transferAt(t, stage)
			for _, way := range [][2]*balai{{s.mgl, s.srk}, {s.srk, s.mgl}, {s.mgl, s.gwa}, {s.srk, s.gwa}, {s.gwa, s.srk}} {
				from, to := way[0], way[1].code
				for _, part := range []string{thePacket, theAddenda, theLateAddenda, theCopy} {
					name := fmt.Sprintf("%s to %s %s", from.code, to, part)
					if slices.Contains(want, name) {
						s.wantEqual(stage+", "+name, from.serve(to, s.h, part), nil)
					} else {
						from.asIs().refuses(stage+", "+name, from.serve(to, s.h, part), domain.NotFound, "no such packet")
					}
				}
			}
		})
	}
}

func TestNoFileGoesWithAReferralOrToASuspendedBalai(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := handoffAt(t, referral.Referral, "accepted")
		s.mgl.asIs().refuses("a referral", s.mgl.serve("SRK", s.h, thePacket), domain.NotFound)
		s = transferAt(t, "accepted")
		s.decide(ledger.Suspend, "SRK")
		s.mgl.asIs().refuses("a suspended balai", s.mgl.serve("SRK", s.h, thePacket), domain.NotFound)
	})
}

func TestNoFileLeavesWhileItsWithdrawalWaits(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		s.mgl.act(s.h, "withdraw", sentByMistake)
		s.srk.act(s.h, "accept", referral.StepInput{})
		s.srk.resume()
		s.mgl.asIs().refuses("the packet", s.mgl.serve("SRK", s.h, thePacket), domain.Unavailable)
		s.wantEqual("cases at SRK", len(s.srk.own()), 0)
	})
}

// These rows can only come from a fault in this package.
func TestNothingLeavesOnAnInconsistentRecord(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "accepted")
		mgl := s.mgl
		releasedForGWA := func(r *handoff.Record) { r.To = "GWA" }
		mgl.editRecord(s.h, releasedForGWA)
		s.wantText(mgl.serve("SRK", s.h, thePacket), "not released for this balai")

		withoutSummary := func(r *handoff.Record) { r.Held = "lost" }
		for _, edit := range []func(*handoff.Record){releasedForGWA, withoutSummary} {
			mgl.pause()
			h := mgl.offer(letter("SRK", mgl.open("SRK", "GWA")))
			mgl.editRecord(h, edit)
			mgl.resume()
			s.wantEqual("the offer", mgl.get(h).Stage, "queued")
		}
	})
}

// rewritePacket replaces the packet that MGL holds, and returns its new digest.
func (s scene) rewritePacket(change func(*caseload.Bundle)) (digest ledger.Hash) {
	s.mgl.editRecord(s.h, func(r *handoff.Record) {
		bundle, _, err := handoff.ReadPacket(s.mgl.drawer.blobs[r.Packed.Blob])
		s.wantError(err, nil)
		change(&bundle)
		packet := must(handoff.WriteRecord(bundle))
		s.mgl.drawer.blobs[r.Packed.Blob], digest = packet, sha256.Sum256(packet)
	})
	return digest
}

func TestOnlyTheOfferedFileIsAdopted(t *testing.T) {
	for name, tt := range map[string]struct {
		change func(*caseload.Bundle)
		signed bool
		cases  int
	}{
		"as offered":          {func(*caseload.Bundle) {}, true, 1},
		"not what was signed": {func(*caseload.Bundle) {}, false, 0},
		"of another balai":    {func(b *caseload.Bundle) { b.Balai = "GWA" }, true, 0},
		"of another case":     {func(b *caseload.Bundle) { b.Case.Handle = newID() }, true, 0},
		"a document twice":    {func(b *caseload.Bundle) { b.Documents = append(b.Documents, b.Documents[0]) }, true, 0},
	} {
		wait.Bubble(t, func(t *testing.T) {
			s := transferAt(t, "offered")
			digest := s.rewritePacket(tt.change)
			if tt.signed {
				s.srk.editRecord(s.h, func(r *handoff.Record) { r.Content = digest })
			}
			s.srk.act(s.h, "accept", referral.StepInput{})
			s.srk.resume()
			s.wantEqual(name+": cases and documents", []int{len(s.srk.own()), s.srk.blobCount()}, []int{tt.cases, tt.cases})
		})
	}
}

func TestAFileIsNotAdoptedAfterItsTransferLapsed(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "offered")
		s.srk.act(s.h, "accept", referral.StepInput{})
		s.srk.onceAt("fetch.unpacked", func() {
			s.pass(15 * 24 * time.Hour)
			s.srk.sees(s.h, "lapsed")
		})
		s.srk.resume()
		s.wantEqual("stage, cases and documents", []any{s.srk.get(s.h).Stage, len(s.srk.own()), s.srk.blobCount()}, "[lapsed 0 0]")
	})
}

// faultyCases cannot end a transfer, and labels addenda with another handoff.
type faultyCases struct{ handoff.Cases }

var errDisk = errors.New("the disk fails")

func withFaultyCases(cfg *handoff.Config) { cfg.Cases = faultyCases{cfg.Cases} }

func (faultyCases) Release(domain.Tx, domain.CaseID, domain.HandoffID) (domain.Case, error) {
	return domain.Case{}, errDisk
}

func (faultyCases) Thaw(domain.Tx, domain.CaseID, domain.HandoffID) (domain.Case, error) {
	return domain.Case{}, errDisk
}

func TestATransferDoesNotEndWithoutItsCase(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "accepted")
		s.mgl.pauseWith(withFaultyCases)
		unsent := s.mgl.offer(letter("SRK", s.mgl.open("SRK")))
		s.mgl.asIs().refuses("a withdrawal", s.mgl.tryAct(unsent, "withdraw", sentByMistake), errDisk)
		s.srk.pauseWith(withFaultyCases)
		s.pass(15 * 24 * time.Hour)
		s.srk.asIs().refuses("a lapse", s.srk.service.Pull(t.Context()), errDisk)
	})
}

func TestAReassignmentDoesNotPassAnArrivingCase(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 84, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		o := letter("SRK", mgl.open("SRK"))
		o.ArriveIn = 2 * ledger.Lease
		h := mgl.offer(o)
		srk.sees(h, "offered")
		srk.takes(h)
		idle()
		mgl.pause()
		srk.pauseWith(withFaultyCases)
		w.pass(ledger.Lease)
		w.reassign(mgl.get(h).Handle, "SRK")
		srk.asIs().refuses("the reassignment", srk.service.Pull(t.Context()), errDisk)
	})
}

// hookedFiles lets a test see and change the digest of each file that is written.
type hookedFiles struct {
	handoff.Files
	written func(digest string) string
}

func (f hookedFiles) PutBlob(ctx context.Context, owner string, r io.Reader) (string, int64, string, error) {
	name, size, digest, err := f.Files.PutBlob(ctx, owner, r)
	return name, size, f.written(digest), err
}

func (f hookedFiles) PutPacket(ctx context.Context, name string, r io.Reader) (int64, string, error) {
	size, digest, err := f.Files.PutPacket(ctx, name, r)
	return size, f.written(digest), err
}

func TestNothingIsSignedWithAMalformedDigest(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "received")
		for _, digits := range []int{62, 65} {
			digest := strings.Repeat("0", digits)
			s.mgl.pauseWith(func(cfg *handoff.Config) {
				cfg.Files = hookedFiles{cfg.Files, func(string) string { return digest }}
				cfg.TrailHead = func(domain.Tx) (uint64, string, error) { return 1000, digest, nil }
				cfg.AnchorEvery = time.Nanosecond
			})
			s.wantText(s.mgl.serve("SRK", s.h, theCopy), "is no digest")
			s.wantText(s.mgl.service.KeepHouse(t.Context()), "is no SHA-256")
			s.wantEqual("commands that wait", must(s.mgl.service.Status()).Pending, 0)
		}
	})
}

func TestAPartIsSealedByOneCallAtATime(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "received")
		calls := 0
		askAgain := func(digest string) string {
			calls++
			if calls == 1 {
				s.mgl.asIs().refuses("a second call", s.mgl.serve("SRK", s.h, theCopy), domain.Unavailable)
			}
			return digest
		}
		s.mgl.pauseWith(func(cfg *handoff.Config) { cfg.Files = hookedFiles{cfg.Files, askAgain} })
		s.wantError(s.mgl.serve("SRK", s.h, theCopy), nil)
	})
}

func (b *balai) loseFiles() {
	b.drawer.mu.Lock()
	defer b.drawer.mu.Unlock()
	clear(b.drawer.blobs)
	clear(b.drawer.packets)
}

func TestStaffAreToldWhatToDoAboutALostFile(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "accepted")
		s.mgl.loseFiles()
		s.wantError(s.mgl.serve("SRK", s.h, thePacket), handoff.ErrLost)
		s.wantText(s.mgl.get(s.h).Trouble, "cancel, and offer again")
		s.mgl.editRecord(s.h, func(r *handoff.Record) { r.Case, r.Trouble = "", "" })
		s.wantError(s.mgl.serve("SRK", s.h, thePacket), handoff.ErrLost)
		s.wantText(s.mgl.get(s.h).Trouble, "register the person anew")

		s = transferAt(t, "received")
		s.mgl.loseFiles()
		s.merge("MGL", "GWA")
		s.srk.editRecord(s.h, func(r *handoff.Record) { r.Packet = "fetching" })
		s.srk.resume()
		s.wantText(s.srk.get(s.h).Trouble, "no other balai had it")
	})
}

func TestAMalformedPacketIsReadNoFurther(t *testing.T) {
	const line = "SERASI packet 1\n"
	number := func(n uint64) string { return string(binary.BigEndian.AppendUint64(nil, n)) }
	good := line + number(2) + "{}"
	document := func(size int64) []domain.Document {
		return []domain.Document{{Size: size, Digest: hexSum([]byte("ab"))}}
	}
	errTooFar := errors.New("read too far")
	for name, tt := range map[string]struct {
		text string
		docs []domain.Document
		end  error
	}{
		"another format":             {"SERASI packet 2\n" + number(2) + "{}", nil, io.EOF},
		"cut in the header":          {line, nil, io.EOF},
		"too much JSON":              {line + number(64<<20+1), nil, errTooFar},
		"no JSON":                    {line + number(2) + "xx", nil, io.EOF},
		"a document missing":         {good, document(2), io.EOF},
		"a document of another size": {good + number(3) + "ab", document(2), io.EOF},
		"a document cut short":       {good + number(3) + "ab", document(3), io.EOF},
		"too large a document":       {good + number(domain.MaxDocument+1), document(domain.MaxDocument + 1), errTooFar},
	} {
		nonce := bytes.NewReader(make([]byte, 32))
		err := handoff.SkimPacket(io.MultiReader(nonce, strings.NewReader(tt.text), iotest.ErrReader(tt.end)), tt.docs...)
		if !errors.Is(err, handoff.ErrPacket) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAMalformedMessageDoesNotOpen(t *testing.T) {
	key := handoff.NewTestKey(1, "ask")
	weakKey := key.Seal(must(handoff.Pad([]byte("{}"))))
	if err := key.OpenMessage(weakKey); err != nil {
		t.Fatal(err)
	}
	clear(weakKey[sealedHead-32 : sealedHead])
	for name, sealed := range map[string][]byte{
		"a weak key": weakKey,
		"no length":  key.Seal([]byte("{}")),
		"no JSON":    key.Seal(must(handoff.Pad([]byte("x")))),
	} {
		if err := key.OpenMessage(sealed); !errors.Is(err, handoff.ErrSealed) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestACaseThatNoReceiverCouldReadIsNotPacked(t *testing.T) {
	bundle, _ := sample()
	bundle.Case.Alert = strings.Repeat("x", 128<<20)
	if packet, err := handoff.WriteRecord(bundle); !errors.Is(err, domain.Invalid) || len(packet) > 0 {
		t.Errorf("%d bytes: %v", len(packet), err)
	}
}
