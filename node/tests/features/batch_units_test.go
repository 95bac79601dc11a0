package features_test

import (
	"net/http"
	"testing"

	"serasi/node/client"
	"serasi/node/office/batch"
)

func TestCasesThatStayWithTheirWorkerJoinTheWorkersNewUnit(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		ids, worker := b.openMany(3), b.Worker()
		var accounts client.Page[client.User]
		b.Must("admin", http.MethodGet, "/users", nil, &accounts)
		for _, u := range accounts.Items {
			if u.ID != string(worker) {
				continue
			}
			if _, err := b.As("admin").ChangeUser(t.Context(), u.ID, u.Version, client.UserPatch{Unit: new("lansia")}); err != nil {
				t.Fatal(err)
			}
		}
		b.press("head", "start", b.preview("head", assignment(ids, worker), counts{batch.Ready: 3}), counts{batch.Done: 3})
		for _, id := range ids {
			if c := b.caseOf(id); c.Lead != worker || c.Unit != "lansia" {
				t.Errorf("the case is in the unit %q, with the worker %s", c.Unit, c.Lead)
			}
		}
	})
}
