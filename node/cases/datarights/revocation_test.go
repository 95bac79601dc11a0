package datarights_test

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

type message map[string]any

// lastNotice returns the last message with a wish on a route such as "SRK>MGL".
func (w *world) lastNotice(route string) (last message) {
	for _, line := range w.wire {
		var envelope struct {
			Kind string
			Body message
		}
		text, found := strings.CutPrefix(line, route+" ")
		if found && json.Unmarshal([]byte(text), &envelope) == nil && envelope.Kind == "wish" {
			last = envelope.Body
		}
	}
	return last
}

func (m message) with(changes message) message {
	changed := maps.Clone(m)
	maps.Copy(changed, changes)
	return changed
}

// says sends a message as a faulty program would, or an earlier release.
func (b *balai) says(to *balai, kind string, body message) error {
	return b.tell(ctx, to.code, must(json.Marshal(message{"courier": someID(len(b.wire)), "kind": kind, "body": body})))
}

func someID(n int) string { return fmt.Sprintf("f%031x", n) }

func (b *balai) consentStands() bool {
	return rows[domain.Consent](b, table.Consents)[0].Withdrawn.IsZero()
}

func (b *balai) failed() int { return must(stored.In(b.store.View, revocation.CountFailed)) }

func TestABalaiInBetweenCanNeitherChangeNorSwallowAWithdrawal(t *testing.T) {
	for what, change := range map[string]message{
		"without the consent":  {"consent": nil},
		"with another consent": {"consent": someID(1)},
		"for less than all":    {"allUse": false},
	} {
		t.Run(what, func(t *testing.T) {
			w, mgl, btr, srk := newWorld(t)
			btr.writeToHospital(true)
			btr.off = true
			srk.withdraw(w.consent.ID)
			btr.off = false
			changed := w.lastNotice("SRK>MGL").with(change)
			w.is(domain.NotFound, mgl.says(btr, "wish", changed))
			w.is(nil, mgl.says(btr, "wish", changed.with(message{"sig": nil})))
			w.settle()
			w.want("false done, MGL:done, BTR:done, M00001:to write", btr.consentStands(), srk.states(feature.Withdrawal))
		})
	}
}

func TestABalaiInBetweenCannotKeepAWithdrawalFromAThird(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	btr.off = true
	srk.withdraw(w.consent.ID)
	btr.off = false
	gwa := w.add("GWA")
	gwa.receive()
	w.chain = append(w.chain, "GWA")
	original := w.lastNotice("SRK>MGL")
	w.is(nil, mgl.says(btr, "wish", original.with(message{"told": w.chain, "sig": nil})))
	w.settle()
	w.want("false 1", gwa.consentStands(), btr.count())

	w.want("1 0", gwa.courier.Budget().Of("SRK").Rows, gwa.courier.Budget().Of("BTR").Rows)
	signature := original["sig"].(map[string]any)
	w.want(fmt.Sprint("SRK ", signature), signature["by"], w.lastNotice("BTR>GWA")["sig"])
	w.want("true", strings.Contains(fmt.Sprint(gwa.revocations()), signature["val"].(string)))
}

func TestDoneCountsOnlyForTheRevocationThatItNames(t *testing.T) {
	w, _, btr, srk := newWorld(t)
	btr.off = true
	srk.withdraw(w.consent.ID)
	btr.off = false
	id := srk.notice(feature.Withdrawal).ID
	w.want("true", strings.Contains(strings.Join(w.wire, ""), `"name":"`+id))
	done := message{"row": id, "state": "done"}
	w.is(nil, btr.says(srk, "wish answer", done.with(message{"name": someID(1)})))
	w.want("done, MGL:done, BTR:sent", srk.states(feature.Withdrawal))
	w.is(nil, btr.says(srk, "wish answer", done)) // as an earlier release answers
	w.want("done, MGL:done, BTR:done", srk.states(feature.Withdrawal))
}

func TestAWithdrawalThatFailsIsObeyedReportedAndTriedAgain(t *testing.T) {
	w, _, btr, srk := newWorld(t)
	consent := srk.writeToHospital(true)
	btr.writeToHospital(true)
	toHospital := disclosure.Partner("BTR", hospital, "RSUD", domain.ByConsent)
	w.want("true", btr.mayLeave(toHospital))
	btr.put(table.Holders, "damaged", "not a holding")
	must(srk.cases.WithdrawConsent(ctx, worker, srk.id, consent.ID))
	w.is(nil, errors.Join(srk.courier.Deliver(ctx), btr.courier.Deliver(ctx)))
	w.want("true", btr.service.Follow(ctx) != nil)
	w.want("done, MGL:sent, BTR:agreed, M00001:to write", srk.states(feature.Withdrawal))
	w.want("false 1 true", btr.mayLeave(toHospital), btr.failed(), rows[domain.Consent](btr, table.Consents)[1].Withdrawn.IsZero())

	w.is(nil, btr.store.Update(ctx, func(tx domain.Tx) error { return tx.Delete(table.Holders, string(btr.id), "damaged") }))
	w.settle()
	w.want("done, MGL:done, BTR:done, M00001:to write, M00001:to write", srk.states(feature.Withdrawal))
	w.want("false 0", btr.mayLeave(toHospital), btr.failed())
}

func TestOneBalaiCannotFillTheListOfAnother(t *testing.T) {
	w, mgl, btr, srk := newWorld(t)
	things := []feature.Thing{{Way: feature.TheFile, Ref: handle}}
	lines := map[revocation.Effect]bool{}
	var junk message
	for i := range 300 {
		junk = message{"row": someID(i), "wire": someID(i), "kind": "withdrawal", "consent": someID(i), "at": w.now, "things": things}
		w.is(nil, srk.says(btr, "wish", junk.with(message{"told": w.chain})))
		for _, e := range btr.revocations() {
			lines[e] = true
		}
		w.pass(2 * time.Hour)
	}
	if btr.count() > 8 || len(lines) > 80 {
		t.Errorf("300 messages made %d rows and %d lines", btr.count(), len(lines))
	}

	btr.courier.Budget().Charge("SRK", peer.Cost{Rows: peer.MaxRows})
	w.is(domain.TooMany, srk.says(btr, "wish", junk))
	restore := btr.backup()
	srk.withdraw(w.consent.ID)
	mgl.restrict()
	w.want("done, MGL:done, BTR:done", srk.states(feature.Withdrawal))
	btr.off = true
	restore(btr.revocations()...)
	w.want("false false done", btr.consentStands(), btr.mayLeave(disclosure.Register()), btr.states(feature.Restriction))
}

func TestARestrictionHoldsHoweverOftenItWasLifted(t *testing.T) {
	w, _, btr, srk := newWorld(t)
	for range 10 {
		srk.restrict()
		w.want("false", btr.mayLeave(disclosure.Register()))
		w.is(nil, srk.privacy.Lift(ctx, dpo, srk.id))
		w.is(nil, btr.privacy.Lift(ctx, dpo, btr.id))
	}
}

func TestANoticeThatAnEarlierReleaseStoredIsNotHeardTwice(t *testing.T) {
	w, _, btr, srk := newWorld(t)
	id := fmt.Sprintf("%.16x", sha256.Sum256([]byte("wish\x00"+handle+"\x00restriction\x00"+handle)))
	notice := message{"wire": handle, "kind": "restriction", "at": w.now, "things": []feature.Thing{{Way: feature.TheFile, Ref: handle}}}
	w.is(nil, btr.store.Update(ctx, func(tx domain.Tx) error { // its restriction was lifted since
		return tx.Put(table.Wishes, domain.NodeOwner, id, notice.with(message{"id": id, "case": btr.id, "state": "done"}))
	}))
	w.is(nil, srk.says(btr, "wish", notice.with(message{"row": id})))
	w.want("1 true", btr.count(), btr.mayLeave(disclosure.Register()))
}

func TestAHolderGivesBackNothingOfAReplacedMachine(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	w.is(nil, srk.store.Update(ctx, func(tx domain.Tx) error {
		return tx.Put(table.Settings, domain.NodeOwner, "courier life", message{"since": w.now}) // restored now
	}))
	w.pass(time.Hour)
	back := message{"row": handle, "wire": handle, "kind": "restriction", "back": true, "things": []feature.Thing{{Way: "file", Ref: handle}}}
	w.is(nil, mgl.says(srk, "wish", back.with(message{"at": w.now})))
	w.want("true 0", srk.mayLeave(disclosure.Register()), srk.count())
	w.is(nil, mgl.says(srk, "wish", back.with(message{"at": w.now.Add(-day)})))
	w.want("false 1", srk.mayLeave(disclosure.Register()), srk.count())
}

func TestABanOnContactOutlivesARestore(t *testing.T) {
	w, _, _, srk := newWorld(t)
	barred := func() map[string]bool {
		names := map[string]bool{}
		for _, a := range must(srk.cases.Circle(ctx, worker, srk.id, domain.Indonesian)).People {
			names[a.Name] = a.Barred
		}
		return names
	}
	sheet := must(srk.cases.Forms().Begin(ctx, worker, srk.id, forms.Intake))
	must(srk.cases.Forms().Save(ctx, worker, srk.id, sheet.ID, "keluarga", 0, forms.Values{"wali": {"Ayah"}}))
	must(srk.cases.AddSomeone(ctx, worker, srk.id, care.RelatedPersonDetails{Name: "Bibi"}))
	uncle := must(srk.cases.AddSomeone(ctx, worker, srk.id, care.RelatedPersonDetails{Name: "Paman"}))
	restore := srk.backup()
	must(srk.cases.Forms().Save(ctx, worker, srk.id, sheet.ID, "keluarga", 1, forms.Values{"wali": {"Ayah"}, "boleh_dihubungi": {forms.No}}))
	must(srk.cases.ChangeSomeone(ctx, worker, srk.id, uncle.ID, uncle.Version, care.RelatedPersonDetails{Name: "Paman", Barred: true}))
	must(srk.cases.AddSomeone(ctx, worker, srk.id, care.RelatedPersonDetails{Name: "Calo", Barred: true}))
	bans := srk.revocations()

	restore()
	for _, e := range bans {
		w.is(nil, srk.store.Update(ctx, func(tx domain.Tx) error { return revocation.Mark(tx, revocation.Pending{Effect: e}) }))
	}
	w.want("map[Ayah:true Bibi:false Paman:true]", barred())

	restore(bans...)
	revision := srk.get().Revision
	srk.repeat(bans)
	w.want("map[Ayah:true Bibi:false Nama hilang saat pemulihan:true Paman:true] true", barred(), srk.get().Revision == revision)
}

func TestEveryTableSaysWhatItRevokes(t *testing.T) {
	w, _, _, srk := newWorld(t)
	w.is(nil, srk.rules().Check(table.All()))
}
