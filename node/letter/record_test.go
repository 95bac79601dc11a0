package letter_test

import (
	"strings"
	"testing"

	"serasi/node/casework/referral"
)

func TestTheRecordHoldsOnlyWhatTheReceiverConfirmed(t *testing.T) {
	w := newWorld(t)
	h := w.offered(w.newCase("Rahmawati Contoh"), referral.In, "departed")
	h.Talk = []referral.Remark{{Act: "depart", By: "SRK", Form: map[string]string{"medicines": "amlodipin"}}}
	v := w.along(head, h, "receive", referral.Said{Form: map[string]string{"belongings": "satu koper"}})
	if s := text(v.Letter); !strings.Contains(s, "satu koper") || strings.Contains(s, "amlodipin") {
		t.Errorf("the record says:\n%s", s)
	}
}
