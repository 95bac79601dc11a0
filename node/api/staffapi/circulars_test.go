package staffapi_test

import (
	"context"
	"encoding/json"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/multisig"
	"serasi/node/domain"
	"serasi/node/office/circular"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

func (alone) Codes() []domain.BalaiCode { return []domain.BalaiCode{"SRK"} }

func (a alone) Sittings() (multisig.Sittings, error) {
	c, err := a.Council()
	return multisig.Sittings{c.Today()}, err
}

func (w *world) newCirculars() *circular.Service {
	guard := domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: access.AuditTrail{Clock: w.clock.now}}
	return circular.New(circular.Config{
		Base: feature.Base{Guard: guard, Balai: "SRK", Zone: time.UTC, Clock: w.clock.now}, Members: alone{},
		Notify:      func(domain.Tx, access.Notice, ...domain.UserID) error { return nil },
		AwaitLedger: func(context.Context) (uint64, error) { return 0, nil },
	})
}

var _ = addFeature("circulars", func(w *world) staffapi.Calls { return staffapi.CircularCalls(w.newCirculars()) }, everyCircularCall)

func everyCircularCall(w *world, do doer) {
	file := []byte("code,title,use,valid_from,valid_until,replaced_by,certainty\nPermensos 9/2031,Contoh,referral,2031,,,official\n")
	text, _ := circular.Compose(circular.Laws, "Dasar baru", file, w.clock.now())
	approval := multisig.Text{Federation: "f", Purpose: circular.Purpose, Body: text.String()}.Sign(onlyOfficer)
	signature, _ := json.Marshal(circular.CircularSignature{Text: text.String(), Approval: approval, File: file})
	do(w, "budi", "GET", base+"/circulars/"+text.ID(), "", 404)
	do(w, "budi", "POST", base+"/circulars/signatures", string(signature), 403)
	do(w, "sari", "POST", base+"/circulars/signatures", string(signature), 200)
	var all circular.Circulars
	var one circular.CircularView
	do(w, "budi", "GET", base+"/circulars", "", 200).into(&all)
	do(w, "budi", "GET", base+"/circulars/"+text.ID(), "", 200).into(&one)
	if len(all.Items) != 1 || one.State != circular.Published || len(one.Laws) != 1 {
		w.t.Errorf("%+v %+v", all, one)
	}
	var paper circular.Paper
	do(w, "budi", "GET", base+"/circulars/"+text.ID()+"/withdrawal", "", 403)
	do(w, "sari", "GET", base+"/circulars/"+text.ID()+"/withdrawal", "", 200).into(&paper)
	approval = multisig.Text{Federation: paper.Federation, Purpose: circular.Purpose, Body: paper.Text}.Sign(onlyOfficer)
	signature, _ = json.Marshal(circular.CircularSignature{Text: paper.Text, Approval: approval, File: paper.File})
	do(w, "sari", "POST", base+"/circulars/signatures", string(signature), 200)
	do(w, "budi", "GET", base+"/circulars/"+text.ID(), "", 200).into(&one)
	if one.State != circular.Withdrawn {
		w.t.Errorf("after its withdrawal it is %s", one.State)
	}
}
