package peerbackup

import (
	"encoding/json"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// sendsAfterAGigabyte reports whether a document reaches a backup peer that has already got a gigabyte today.
func (b *balai) sendsAfterAGigabyte() bool {
	l := &lane{service: b.Service, day: b.folder.Clock(), spent: gigabyte}
	return l.maySpend()
}

func TestDocumentsHaveNoDailyLimitUnlessTheHeadSetsOne(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, time.Minute)
		mgl := w.of("MGL")
		if !mgl.sendsAfterAGigabyte() || mgl.view().BudgetMB != 0 {
			t.Error("a new node has a daily limit")
		}
		for _, megabytes := range []int{formerDefaultBudgetMB, 50, 0} {
			shown, err := mgl.ChooseBackupPeers(t.Context(), head, health.BackupPeerChoice{BudgetMB: megabytes})
			w.must(err)
			if shown.BudgetMB != megabytes || mgl.sendsAfterAGigabyte() != (megabytes == 0) {
				t.Errorf("the head chose %d MB, and %d MB is in force", megabytes, shown.BudgetMB)
			}
		}
	})
}

func TestAllOf240MBOfDocumentsReachThePeersOnTheSameDay(t *testing.T) {
	long.Test(t)
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		var documents []string
		for i := range 12 {
			documents = append(documents, mgl.attach("scan"+strconv.Itoa(i), strings.Repeat("x", 20e6)))
		}
		documents = append(documents, mgl.attach("letter", "surat"))
		w.pass(time.Minute)
		for _, peer := range []domain.BalaiCode{"GWA", "SRK"} {
			if lacking := slices.DeleteFunc(blobNames(documents), w.wardAt(peer).has); len(lacking) > 0 {
				t.Errorf("%s lacks %d of %d documents", peer, len(lacking), len(documents))
			}
		}
	})
}

func TestTheDefaultThatRelease10SavedIsNoDailyLimit(t *testing.T) {
	for row, want := range map[string]int64{
		`{"chosen":["GWA"],"limitGB":100,"budgetMB":200,"inForce":["GWA","SRK"]}`: 0,
		`{"chosen":["GWA"],"limitGB":100,"budgetMB":50,"inForce":["GWA","SRK"]}`:  50e6,
	} {
		var c settings
		if err := json.Unmarshal([]byte(row), &c); err != nil {
			t.Fatal(err)
		}
		if got := c.budget(); got != want {
			t.Errorf("%s allows %d bytes a day, want %d", row, got, want)
		}
	}
}

func TestOpenAPIStatesTheDefaultStorageLimit(t *testing.T) {
	field, _ := reflect.TypeFor[health.BackupPeerChoice]().FieldByName("LimitGB")
	if doc := field.Tag.Get("doc"); !strings.HasSuffix(doc, "absent: "+strconv.Itoa(usualLimitGB)) {
		t.Errorf("the default is %d, and OpenAPI says %q", usualLimitGB, doc)
	}
}
