package staffapi_test

import (
	"context"
	"crypto/ed25519"
	"strings"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cases/datarights"
	"serasi/node/cases/letter"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// hospital holds a letter about every case.
type hospital struct{}

func (hospital) Shares() []feature.Share {
	return []feature.Share{{Way: "letter", Hears: feature.SubjectNoticeKinds, Given: func(domain.Tx, domain.Case) ([]feature.Holding, error) {
		return []feature.Holding{{Thing: feature.Thing{Way: "letter", Ref: "1"}, Holder: "M00001", Partner: "RSUD"}}, nil
	}}}
}

type noticeOffice struct{ datarights.Office }

func (noticeOffice) HeadToday(domain.Tx) (letter.Letterhead, error) {
	return letter.Letterhead{Lines: []string{"SENTRA"}}, nil
}

func (noticeOffice) SignerToday(domain.Tx) (letter.Signer, error) {
	return letter.Signer{Office: "Kepala"}, nil
}

func (w *world) newNotices() *datarights.Service {
	post, err := peerqueue.New(peerqueue.Config{
		Self: "SRK", Store: w.store, NewID: newTripID, Clock: w.clock.now,
		Members: func() []domain.BalaiCode { return nil },
		Send:    func(context.Context, domain.BalaiCode, []byte) error { return nil },
	})
	if err != nil {
		w.t.Fatal(err)
	}
	guard := domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: access.AuditTrail{Clock: w.clock.now}}
	s, err := datarights.New(datarights.Config{
		Base:  feature.Base{Guard: guard, Balai: "SRK", Zone: time.UTC, Clock: w.clock.now, NewID: newTripID},
		Cases: w.cases, Courier: post, Shares: hospital{}.Shares(), AskErasure: w.newPrivacy().AskErasure,
		EraseLinked: w.newPrivacy().EraseLinked,
		Office:      noticeOffice{}, PartnerName: func(domain.Tx, domain.BalaiCode) string { return "RSUD" },
		Signer:      revocation.Signer{Origin: "SRK", Key: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))},
		KeyWasValid: func(domain.BalaiCode, ed25519.PublicKey, time.Time) bool { return true },
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return s
}

var _ = addFeature("wishes", func(w *world) staffapi.Calls { return staffapi.NoticeCalls(w.newNotices()) }, everyNoticeCall)

func everyNoticeCall(w *world, do doer) {
	id := domain.CaseID(tail(w.open()))
	facts := new(feature.Facts)
	err := facts.Reach(w.newNotices())
	if err == nil {
		err = w.store.Update(context.Background(), func(tx domain.Tx) error {
			c, err := domain.CasesTable.Rows(tx, id)
			if err != nil {
				return err
			}
			return feature.Raise(facts, tx, feature.SubjectNotice{Kind: feature.Restriction, Cases: c})
		})
	}
	if err != nil {
		w.t.Fatal(err)
	}
	var list datarights.NoticeList
	do(w, "head", "GET", base+"/wishes?view=open", "", 200).into(&list)
	if len(list.Items) != 1 {
		w.t.Fatalf("%d wishes", len(list.Items))
	}
	notice := base + "/wishes/" + list.Items[0].ID
	do(w, "desk", "GET", notice, "", 403)
	for _, path := range []string{base + "/cases/" + string(id) + "/holders", notice, notice + "/sheet", notice + "/letters/M00001"} {
		if text := do(w, "head", "GET", path, "", 200).Body.String(); !strings.Contains(text, "RSUD") {
			w.t.Errorf("%s: %s", path, text)
		}
	}
	do(w, "head", "POST", notice+"/letters/M00001", `{"state":"refused"}`, 422)
	do(w, "head", "POST", notice+"/letters/M00001", `{"state":"done"}`, 200)
	do(w, "head", "POST", notice+"/decision", `{}`, 409)
	err = w.store.Update(context.Background(), func(tx domain.Tx) error {
		heard := datarights.SubjectNotice{
			ID: list.Items[0].ID, Kind: feature.Erasure, From: "MGL", Outcome: datarights.Outcome{State: datarights.Waiting},
		}
		return tx.Put(table.Wishes, domain.NodeOwner, heard.ID, heard)
	})
	if err != nil {
		w.t.Fatal(err)
	}
	do(w, "head", "POST", notice+"/decision", `{"refuse":"law"}`, 200)
}
