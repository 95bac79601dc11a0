package leaks_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/tests/nodetest/virtual"
)

// What protects a person reaches their next case and the next balai, but not from a confidential case. Its allergy
// still stops a medicine, and the refusal is the same as for any other allergy.
func TestAConfidentialAllergyOnlyStopsTheMedicine(t *testing.T) {
	virtual.Test(t, testAConfidentialAllergyOnlyStopsTheMedicine)
}

func testAConfidentialAllergyOnlyStopsTheMedicine(t *testing.T) {
	const medicine = `{"name":"Amoksisilin 500 mg","dose":"1 tablet","prescriber":"dr. Contoh"}`
	w := newWorld(t)
	var refusals []facts
	for _, f := range []*fate{ordinaryEpisode, {name: "secret", secretAtOnce: true}} {
		first, second := w.newPerson(f, f.name, false), w.newPerson(ordinaryEpisode, "after "+f.name, false)
		w.tell(first, "arrival", "protection")
		second.knows["again"] = first.knows["cases"]
		w.tell(second, "arrival")
		w.stopIfFailed()
		got := w.writers["lead"].post(rest+"/cases/"+second.knows["cases"]+"/medicines", medicine)
		if got.status != http.StatusUnprocessableEntity {
			t.Errorf("after a case that is %s the medicine gives %d", f.name, got.status)
		}
		refusal := factsOf("addMedicine", got)
		refusal.add("errors", got.value("errors"))
		refusals = append(refusals, refusal)
		wantProtectionShown(t, w.writers["lead"], second.knows["cases"], !f.secretAtOnce)
		w.tell(second, "offer", "acceptance", "receipt")
		w.stopIfFailed()
		wantProtectionShown(t, w.writers["lead@MGL"], second.knows["there"], !f.secretAtOnce)
	}
	if places := refusals[0].differFrom(refusals[1]); places != nil {
		t.Errorf("the refusals differ in %q", places)
	}
	w.cluster.Check()
}

func wantProtectionShown(t *testing.T, by *account, id string, want bool) {
	t.Helper()
	for at, parts := range map[string][]string{rest + "/cases/": {"", "/medicines", "/people"}, "/kasus/": {"", "/obat", "/orang"}} {
		var read string
		for _, part := range parts {
			got := by.get(at + id + part)
			if !got.ok() {
				t.Errorf("%s is refused at %s: %d", by.name, at+part, got.status)
			}
			read += string(got.body)
		}
		for _, words := range []string{"Sering kejang", "amoksisilin (sesak)", "Warso Menantu"} {
			if strings.Contains(read, words) != want {
				t.Errorf("%s reads %q under %s: want %t", by.name, words, at, want)
			}
		}
	}
}
