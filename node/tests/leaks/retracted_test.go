package leaks_test

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain/data/table"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// notInAnEntry are the texts of the chapter "care" that go into the case's own fields, or are no part of its file.
// The two previews are never started.
var notInAnEntry = patternsOf("sendFieldEntry(waiting).*, " +
	"editCase*, judgeDouble.*, retractEntry.why, previewBatch(closure).*, previewBatch(proposal).*")

// namesOfCodeHolders stay in the record of the code, which says who could follow the case.
var namesOfCodeHolders = patternsOf("giveCaseCode.holder, changeSomeone.name")

// The referral quotes the allergies and medicines of the day on which it was signed, and a signed paper is final.
var (
	quotedByReferral = patternsOf("addMedicine(round).name, addMedicine(round).dose, addMedicine(round).giver, " +
		"changeMedicine.name, changeMedicine.dose, changeMedicine.giver, setAllergies.to")
	showsReferral = patternsOf("getHandoff, getLetter, letterBraille, letterFile, letterText, /surat/_*, archiveCase, " +
		"table letters, table parcels, table replays")
)

// A case with a marker in every field is handed over. The next balai marks each of its entries as entered in error.
func TestNoMarkerOfARetractedEntryIsLeft(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testNoMarkerOfARetractedEntryIsLeft)
}

func testNoMarkerOfARetractedEntryIsLeft(t *testing.T) {
	w := newWorld(t)
	p := w.newPerson(ordinaryEpisode, "in error", false)
	w.tell(p, "beds", "arrival")
	ofTheCase := maps.Clone(w.markers)
	w.tell(p, "care")
	wanted := map[string]bool{}
	for word, m := range w.markers {
		wanted[m.written] = wanted[m.written] || ofTheCase[word] == nil && !notInAnEntry.match(m.written)
	}
	w.tell(p, "offer", "acceptance", "receipt")
	w.stopIfFailed()

	head, there := w.writers["head@MGL"], p.knows["there"]
	pages := w.staffAtlas()
	pages.addCase(there, w.staffRoutes())
	if found := w.markers.in(w.send(head, archivesOf(there)[0]).body); len(found) < 100 {
		t.Fatalf("the archive has only %d markers: the test is blind", len(found))
	}
	retractAll(t, head, there)
	w.cluster.WaitFor("the first balai to have done the same", func() bool {
		got := head.get(rest + "/wishes?view=open")
		return got.ok() && got.text("items.first.id") == ""
	})
	retractAll(t, w.writers["head"], p.knows["cases"]) // what never travelled

	anywhere := round{w, func(_ *person, _ *account, seen string) string {
		if seen == "table "+string(table.RetractedRows) {
			return ""
		}
		return "retracted"
	}}
	for i := 0; i < len(pages.addresses); i++ {
		if at := pages.addresses[i]; !at.isList() || at.isPlain() {
			anywhere.open(w.writers["lead@MGL"], pages, at)
		}
	}
	for _, b := range w.cluster.Balai {
		anywhere.search(w.writers[at("head", b)])
		anywhere.ask(w.writers[at("head", b)])
	}
	for _, b := range w.cluster.Balai {
		b.Stop()
		anywhere.searchRows(b)
	}
	left := map[string][]string{}
	for h := range w.hits.all {
		recordsDisclosure := namesOfCodeHolders.match(h.written) && h.seen == "table public requests"
		isSignedQuote := quotedByReferral.match(h.written) && showsReferral.match(h.seen)
		if wanted[h.written] && !recordsDisclosure && !isSignedQuote {
			left[h.written] = append(left[h.written], h.seen+" by "+h.by)
		}
	}
	for _, written := range slices.Sorted(maps.Keys(left)) {
		t.Errorf("%s is still in %s", written, strings.Join(left[written], ", "))
	}
}

// retractAll marks every entry of a case. One that went with another is not found any more.
func retractAll(t *testing.T, by *account, id string) {
	file := rest + "/cases/" + id
	for _, kind := range slices.Backward(caseload.EntryTables()) { // a sheet takes its sections along
		var page struct{ Items []caseload.FileEntry }
		listed := by.get(file + "/entries?limit=100&kind=" + strings.ReplaceAll(string(kind), " ", "+"))
		if err := json.Unmarshal(listed.body, &page); err != nil || !listed.ok() {
			t.Fatalf("the entries of %s: %d %v", kind, listed.status, err)
		}
		for _, e := range page.Items {
			got := by.post(file+"/retractions", `{"entry":"`+e.ID+`","reason":"wrong-person","doses":`+strconv.Itoa(len(e.Doses))+`}`)
			isValidLetter := kind == table.Letters && got.status == http.StatusConflict
			if !got.ok() && got.status != http.StatusNotFound && !isValidLetter {
				t.Errorf("an entry of %s: %d %s", kind, got.status, got.body)
			}
		}
	}
}
