package architecture_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"serasi/testdata/sourcefiles"
)

func TestEveryPagerGivesTheTotal(t *testing.T) {
	uncounted := map[string]string{
		"reports.templ": "months lead back in time, and are no stored list",
		"list.templ":    "the total stands above the cases",
		"batch.templ":   "a batch gives its counts above its people",
	}
	files := sourcefiles.Matching(t, top+"/node/web/**/*.templ")
	for _, path := range files {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(string(text), ".Pager(") && uncounted[filepath.Base(path)] == "" {
			t.Errorf("%s: use PageRequest.CountedPager, so that the reader learns how long the list is", path)
		}
	}
}
