package features_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"testing"

	"serasi/node/care/fieldwork"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
)

func (b fieldBalai) restrict(id domain.CaseID) {
	b.Must("head", http.MethodPut, "/cases/"+string(id)+"/restriction", object{"why": "diminta oleh penerima manfaat sendiri"}, nil)
}

// grantHead lets the final check, which reads as the head, find confidential cases.
func (b fieldBalai) grantHead() {
	var users domain.Page[domain.User]
	b.Must("admin", http.MethodGet, "/users", nil, &users)
	head, _ := domain.First(users.Items, func(u domain.User) bool { return u.Login == "head" })
	grant := object{"user": head.ID, "group": "HIV", "until": daysAgo(-9), "why": "memeriksa semua berkas"}
	b.Must("head", http.MethodPost, "/grants", grant, nil)
}

func (b fieldBalai) status(p *nodetest.Phone) (status fieldwork.FieldStatus) {
	b.Must("worker", http.MethodGet, "/field/packs/"+p.Pack.ID, nil, &status)
	return status
}

func TestAPackHoldsOnlyWhatAVisitNeeds(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		id := b.Open("Paimin", object{"alert": "Ada anjing galak"}).ID
		at := "/cases/" + string(id)
		b.Claim(id, domain.DetailDomicile, "Dusun Krajan", domain.Stated, "")
		b.Claim(id, domain.DetailNIK, "3323010101500001", domain.Stated, "")
		b.Note(id, "visit", "Sudah bisa duduk")
		b.Must("worker", http.MethodPost, at+"/notes", object{"kind": "visit", "text": "Hanya untuk saya", "confidential": true}, nil)
		b.Must("worker", http.MethodPut, at+"/allergies", nodetest.At{Body: object{"to": "udang, nevirapine"}}, nil)
		b.TakeAlong("worker", id).Send(rapid(id, "ancaman", "yes"))
		secret, restricted, closed := b.Open("Tukijo", object{"secrecy": []string{"HIV"}}), b.open("Ngatinem"), b.open("Sarjono")
		b.restrict(restricted.ID)
		b.Close(closed)

		pack := b.TakeAlong("worker", id, id, secret.ID, restricted.ID, closed.ID).Pack
		text, _ := json.Marshal(pack.People)
		b.wantIn(string(text), "Paimin", "Dusun Krajan", "Ada anjing galak", "udang", "Sudah bisa duduk", "threat", "F3/1")
		if found := nodetest.Leaks(text, "3323010101500001", "Hanya untuk saya", "nevirapine"); found != nil || pack.LeftOut != 3 {
			t.Errorf("the pack leaves out %d people, and holds %q", pack.LeftOut, found)
		}
		b.wantIn(b.read("dpo", "/audit?case="+string(id)), "taken on a phone")
		b.grantHead()
		b.Hire("rekan", domain.Worker, "read", "write")
		if people := b.TakeAlong("rekan", id).Pack.People; len(people) > 0 {
			t.Errorf("a colleague took %+v", people)
		}
	})
}

func TestTakingNeedsItsOwnPermissionAndHasALimit(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		id := b.open("Paimin").ID
		phone := b.TakeAlong("worker", id)
		in := fieldwork.NewFieldPack{Device: phone.Device, Label: "Biru"}
		for i := range fieldwork.MaxPeople + 1 {
			in.Cases = append(in.Cases, domain.CaseID(fmt.Sprintf("%032x", i)))
		}
		b.wantStatus(http.StatusUnprocessableEntity, "worker", http.MethodPost, "/field/packs", in)
		b.wantStatus(http.StatusUnprocessableEntity, "head", http.MethodPut, "/field", fieldwork.FieldRule{Allowed: true})
		b.wantStatus(http.StatusForbidden, "supervisor", http.MethodPut, "/field", fieldwork.FieldRule{})

		b.Must("head", http.MethodPut, "/field", fieldwork.FieldRule{}, nil)
		b.Must("head", http.MethodPut, "/offline", object{"allowed": true}, nil)
		in.Cases = nil
		b.wantStatus(http.StatusConflict, "worker", http.MethodPost, "/field/packs", in)
		if !b.status(phone).Revoked || !phone.Send(visit(id)).Filed {
			t.Error("after a ban the phone must forget its people, and its entries must still be filed")
		}
	})
}

func TestALostPhone(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		stays, hidden := b.open("Paimin"), b.open("Tukijo")
		phone := b.TakeAlong("worker", stays.ID, hidden.ID)
		b.Edit(hidden, domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}})
		if got := b.status(phone); got.Revoked || !slices.Equal(got.Keep, []domain.CaseID{stays.ID}) {
			t.Errorf("after one person became confidential: %+v", got)
		}
		at := "/field/phones/" + phone.Device
		b.wantStatus(http.StatusForbidden, "worker", http.MethodGet, at, nil)
		b.wantIn(b.read("dpo", "/field/phones"), "Telepon biru")
		b.wantIn(b.read("dpo", at), stays.Number, hidden.Number)
		if found := nodetest.Leaks([]byte(b.read("head", at)), "Paimin", "Tukijo"); len(found) != 1 {
			t.Errorf("the head, who has no grant, reads %q", found)
		}
		b.Must("head", http.MethodPost, at+"/lost", nil, nil)
		if !b.status(phone).Revoked {
			t.Error("the phone may keep its people")
		}
		b.grantHead()
		phone.Send(visit(stays.ID))
		b.accept("worker", fieldwork.PhoneLost)
	})
}
