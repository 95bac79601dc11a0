package letter_test

import (
	"strings"
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

func TestTheRecordHoldsOnlyWhatTheReceiverConfirmed(t *testing.T) {
	w := newWorld(t)
	h := w.offered(w.newCase("Rahmawati Contoh"), referral.In, "departed")
	h.Talk = []referral.Remark{{Act: "depart", By: "SRK", Form: map[string]string{"medicines": "amlodipin"}}}
	v := w.along(head, h, "receive", referral.StepInput{Form: map[string]string{"belongings": "satu koper"}})
	wantWords(t, v.Letter, "satu koper", "Lihat lembar jalan", "!amlodipin", "!Sesuai lembar jalan")
}

// wantWords checks the text of a letter. A text that begins with ! must be absent.
func wantWords(t *testing.T, l letter.Letter, texts ...string) {
	t.Helper()
	says := l.Plain(1000)
	for _, want := range texts {
		if words, isAbsent := strings.CutPrefix(want, "!"); strings.Contains(says, words) == isAbsent {
			t.Errorf("want %q in:\n%s", want, says)
		}
	}
}

func (w *world) putRow(name table.Name, c domain.Case, row any) {
	w.t.Helper()
	w.ok(w.store.Update(w.t.Context(), func(tx domain.Tx) error { return tx.Put(name, string(c.ID), w.newID(), row) }))
}

func TestALetterNamesConsentOnlyWhileOneHolds(t *testing.T) {
	w := newWorld(t)
	const line = "Dasar pemrosesan data: "
	agreed := domain.Consent{Scope: domain.ForProcessing, GivenBy: "guardian", How: "spoken", At: w.now}
	refused, mistaken := agreed, agreed
	refused.Refused, refused.Withdrawn = true, w.now
	mistaken.InError, mistaken.Withdrawn = true, w.now
	for _, tt := range []struct {
		consents []domain.Consent
		says     []string
	}{
		{nil, []string{line + "Persetujuan: belum ditanyakan"}},
		{[]domain.Consent{mistaken}, []string{line + "Persetujuan: belum ditanyakan"}},
		{[]domain.Consent{agreed}, []string{line + "Persetujuan", "!belum ditanyakan"}},
		{[]domain.Consent{refused}, []string{"!" + line + "Persetujuan"}},
	} {
		c := w.newCase("Rahmawati Contoh")
		for _, consent := range tt.consents {
			w.putRow(table.Consents, c, consent)
		}
		wantWords(t, w.begin(letter.NewLetter{Kind: letter.ReferralLetter, Case: c.ID}).Letter, tt.says...)
	}
}

func TestAnEndingHasOnlyTheOutcomeThatSomebodyStated(t *testing.T) {
	w := newWorld(t)
	const achieved = "Capaian tujuan: tercapai"
	settled := care.Settlement{Given: "tiket bus", Destination: "Klaten"}.Record()
	reunited := settled
	reunited.Reason = "reunifikasi"
	planned := reunited
	planned.After = "kunjungan TKSK"
	for _, tt := range []struct {
		ending care.Record[care.Discharge]
		says   string
	}{
		{care.Record[care.Discharge]{Version: 1, Data: settled}, "!" + achieved},
		{care.Record[care.Discharge]{Version: 2, Data: reunited}, "!" + achieved},
		{care.Record[care.Discharge]{Version: 1, Data: reunited}, achieved},
		{care.Record[care.Discharge]{Version: 2, Data: planned}, achieved},
	} {
		c := w.newCase("Rahmawati Contoh")
		w.putRow(table.Discharges, c, tt.ending)
		wantWords(t, w.begin(letter.NewLetter{Kind: letter.TerminationLetter, Case: c.ID}).Letter, "tiket bus", tt.says)
	}
}
