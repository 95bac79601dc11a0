package letter_test

import (
	"strings"
	"testing"

	"serasi/node/casework"
)

func TestTheRecordHoldsOnlyWhatTheReceiverConfirmed(t *testing.T) {
	w := newWorld(t)
	h := w.offered(w.newCase("Rahmawati Contoh"), casework.In, "departed")
	h.Talk = []casework.Remark{{Act: "depart", By: "SRK", Form: map[string]string{"medicines": "amlodipin"}}}
	v := w.along(head, h, "receive", casework.Said{Form: map[string]string{"belongings": "satu koper"}})
	if s := text(v.Letter); !strings.Contains(s, "satu koper") || strings.Contains(s, "amlodipin") {
		t.Errorf("the record says:\n%s", s)
	}
}
