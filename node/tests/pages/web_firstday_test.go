package pages_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/tests/webtest"
)

func TestTheHeadIsToldToCompareTheRecoveryKey(t *testing.T) {
	const keyTask, keyAdvice = "Cocokkan kunci pemulihan dengan lembar pemulihan", "cocokkan baris “fingerprint”"
	for _, act := range []string{access.SecondKey, access.SecondKeyInUse} {
		w := webtest.NewStrict(t, webtest.Head)
		ask := func(s access.TwoPersonRequest) { w.Put(table.Seconds, domain.NodeOwner, s.ID, s) }
		ask(access.TwoPersonRequest{ID: "1", Act: access.SecondAccount, About: "budi", Asked: webtest.Noon.Add(-time.Hour)})
		if w.Get("/").Has(keyTask) || w.Get("/penegasan").Has(keyAdvice) {
			t.Error("a new account is to be compared with the recovery sheet")
		}

		key := access.TwoPersonRequest{ID: "2", Act: act, About: "1234-5678", Asked: webtest.Noon}
		ask(key)
		w.See(w.Get("/"), keyTask, "Konfirmasi atau tolak permintaan rekan")
		w.See(w.Get("/penegasan"), "1234-5678", keyAdvice)

		key.Refused = webtest.Noon
		ask(key)
		if w.Get("/").Has(keyTask) || w.Get("/penegasan").Has(keyAdvice) {
			t.Errorf("a refused %s is still to be compared", act)
		}
	}
}

func TestTheEmptyCaseListOffersTheImport(t *testing.T) {
	const offer = "Punya buku induk"
	w := webtest.NewStrict(t, webtest.Head)
	w.See(w.Get("/kasus"), offer, `href="/impor"`)
	w.Become(webtest.Ani)
	if w.Get("/kasus").Has(offer) {
		t.Error("a worker, who may not import, is offered the import")
	}
	w.OpenCase(domain.NotUrgent)
	w.Become(webtest.Head)
	if w.Get("/kasus").Has(offer) {
		t.Error("a balai with a case is offered the import")
	}
}

func TestACaseworkerReadsOfNoNodeAndNoLedger(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	page := "/kasus/" + string(w.OpenCase(domain.NotUrgent).ID)
	w.Held = domain.Unavailable.Because("the ledger of this node contradicts what it showed before; editing stops until that is resolved")
	w.See(w.Get(page), "data pindah balai di server ini bertentangan")
	w.English()
	w.See(w.Get(page), "record of transfers contradicts")
}
