package api_test

import (
	"context"
	"crypto/ed25519"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/casework/revocation"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/courier"
	"serasi/node/letter"
	"serasi/node/room"
	"serasi/node/wishes"
)

// hospital holds a letter about every case.
type hospital struct{}

func (hospital) Shares() []room.Share {
	return []room.Share{{Way: "letter", Hears: room.WishKinds, Given: func(casework.Tx, casework.Case) ([]room.Holding, error) {
		return []room.Holding{{Thing: room.Thing{Way: "letter", Ref: "1"}, Holder: "M00001", Partner: "RSUD"}}, nil
	}}}
}

type wishOffice struct{ wishes.Office }

func (wishOffice) HeadToday(casework.Tx) (letter.Letterhead, error) {
	return letter.Letterhead{Lines: []string{"SENTRA"}}, nil
}

func (wishOffice) SignerToday(casework.Tx) (letter.Signer, error) {
	return letter.Signer{Office: "Kepala"}, nil
}

func (w *world) newWishes() *wishes.Service {
	post, err := courier.New(courier.Config{
		Self: "SRK", Store: w.store, NewID: newTripID, Clock: w.clock.now,
		Members: func() []casework.BalaiCode { return nil },
		Tell:    func(context.Context, casework.BalaiCode, []byte) error { return nil },
	})
	if err != nil {
		w.t.Fatal(err)
	}
	privacy, _, _ := w.newPrivacy()
	guard := casework.Guard{Store: w.store, Gate: access.Gate{Clock: w.clock.now}, Trail: access.Trail{Clock: w.clock.now}}
	s, err := wishes.New(wishes.Config{
		Base:  room.Base{Guard: guard, Balai: "SRK", Zone: time.UTC, Clock: w.clock.now, NewID: newTripID},
		Cases: w.cases, Courier: post, Sharers: []room.Sharer{hospital{}}, AskErasure: privacy.AskErasure,
		Keepers: func() room.Keepers { return nil },
		Office:  wishOffice{}, PartnerName: func(casework.Tx, casework.BalaiCode) string { return "RSUD" },
		Signer:      revocation.Signer{Origin: "SRK", Key: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))},
		KeyWasValid: func(casework.BalaiCode, ed25519.PublicKey, time.Time) bool { return true },
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return s
}

var _ = addRoom("wishes", func(w *world) api.Calls { return api.WishCalls(w.newWishes()) }, everyWishCall)

func everyWishCall(w *world, do doer) {
	id := casework.CaseID(tail(w.open()))
	facts := new(room.Facts)
	err := facts.Reach(w.newWishes())
	if err == nil {
		err = w.store.Update(context.Background(), func(tx casework.Tx) error {
			c, err := stored.Rows[casework.Case](tx, table.Cases, id)
			if err != nil {
				return err
			}
			return room.Raise(facts, tx, room.Wish{Kind: room.Restriction, Cases: c})
		})
	}
	if err != nil {
		w.t.Fatal(err)
	}
	var list wishes.WishList
	do(w, "head", "GET", base+"/wishes?view=open", "", 200).into(&list)
	if len(list.Items) != 1 {
		w.t.Fatalf("%d wishes", len(list.Items))
	}
	wish := base + "/wishes/" + list.Items[0].ID
	do(w, "desk", "GET", wish, "", 403)
	for _, path := range []string{base + "/cases/" + string(id) + "/holders", wish, wish + "/sheet", wish + "/letters/M00001"} {
		if text := do(w, "head", "GET", path, "", 200).Body.String(); !strings.Contains(text, "RSUD") {
			w.t.Errorf("%s: %s", path, text)
		}
	}
	do(w, "head", "POST", wish+"/letters/M00001", `{"state":"refused"}`, 422)
	do(w, "head", "POST", wish+"/letters/M00001", `{"state":"done"}`, 200)
	do(w, "head", "POST", wish+"/decision", `{}`, 409)
	err = w.store.Update(context.Background(), func(tx casework.Tx) error {
		heard := wishes.Wish{ID: list.Items[0].ID, Kind: room.Erasure, From: "MGL", Outcome: wishes.Outcome{State: wishes.Waiting}}
		return tx.Put(table.Wishes, casework.NodeOwner, heard.ID, heard)
	})
	if err != nil {
		w.t.Fatal(err)
	}
	do(w, "head", "POST", wish+"/decision", `{"refuse":"law"}`, 200)
}
