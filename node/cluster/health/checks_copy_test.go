package health_test

import (
	"strings"
	"testing"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

func TestASecondCopyOnTheSameDiskIsToldToMove(t *testing.T) {
	f := well()
	f.Backup.Copy = &health.SecondCopy{Folder: "/srv/cadangan", Trouble: health.CopySameDisk}
	findings := new(health.History).Examine(f).Findings
	found, _ := domain.First(findings, func(a health.Finding) bool { return a.Code == "backup.copy-missing" })
	if !strings.Contains(found.Title, "separate disk") || !strings.HasPrefix(found.Step, "Set backup-copy") {
		t.Errorf("the finding is %+v", found)
	}
	told(t, found)
}
