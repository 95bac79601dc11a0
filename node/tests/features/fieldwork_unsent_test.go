package features_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"serasi/node/care/fieldwork"
)

func (b fieldBalai) report(login string, in fieldwork.PhoneReport) (answer fieldwork.PhoneReportAnswer) {
	b.t.Helper()
	b.Must(login, http.MethodPost, "/field/reports", in, &answer)
	return answer
}

func (b fieldBalai) wantPhonesInUse(want string) {
	b.t.Helper()
	page, err := b.As("admin").ListPhonesInUse(b.t.Context())
	var got []string
	for _, p := range page.Items {
		got = append(got, fmt.Sprint(p.Label, " ", len(p.Workers), p.Reported, p.Unsent))
	}
	if err != nil || strings.Join(got, "; ") != want {
		b.t.Errorf("phones in use: %q, %v; want %s", got, err, want)
	}
}

func TestTheNodeNamesThePhonesThatMayHoldWork(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		b.wantPhonesInUse("")
		phone := b.TakeAlong("worker", b.open("Paimin").ID)
		b.wantPhonesInUse("Telepon biru 1 false 0")
		b.report("worker", fieldwork.PhoneReport{Device: phone.Device, Unsent: 3})
		b.wantPhonesInUse("Telepon biru 1 true 3")

		b.Must("supervisor", http.MethodPost, "/field/packs", fieldwork.NewFieldPack{Device: phone.Device, Label: "Telepon biru"}, nil)
		var exposure fieldwork.FieldExposure
		b.Must("dpo", http.MethodGet, "/field/phones/"+phone.Device, nil, &exposure)
		if people := exposure.People.Items; len(people) != 1 || people[0].Replaced {
			t.Errorf("a colleague's pack has replaced the worker's people: %+v", people)
		}
		b.wantPhonesInUse("Telepon biru 2 true 3")

		b.Must("supervisor", http.MethodPost, "/field/packs", fieldwork.NewFieldPack{Device: strings.Repeat("e", 32), Label: "Merah"}, nil)
		if own := b.report("worker", fieldwork.PhoneReport{}).Phones; len(own) != 1 || own[0].Unsent != 3 {
			t.Errorf("an emptied browser learns of %+v", own)
		}
		b.report("worker", fieldwork.PhoneReport{Device: strings.Repeat("f", 32), Unsent: 9})
		b.wantPhonesInUse("Telepon biru 2 true 3; Merah 1 false 0")
		b.Must("head", http.MethodPost, "/field/phones/"+phone.Device+"/lost", nil, nil)
		b.wantPhonesInUse("Merah 1 false 0")

		b.wantStatus(http.StatusForbidden, "worker", http.MethodGet, "/field/unsent", nil)
		b.wantStatus(http.StatusForbidden, "admin", http.MethodPost, "/field/reports", fieldwork.PhoneReport{})
		b.wantStatus(http.StatusUnprocessableEntity, "worker", http.MethodPost, "/field/reports", fieldwork.PhoneReport{Unsent: -1})
	})
}
