package health_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/replication/participation"
)

func TestAMajorityThatNeedsABarredVoterIsNotCuredBySwitchingOn(t *testing.T) {
	f := well()
	f.Peers, f.Group = nil, &health.Group{Voters: 2, Reachable: 1, Barred: []domain.BalaiCode{"MGL"}}
	notice := f.MajorityNotice()
	if !strings.Contains(notice.Words, "still needs the vote of MGL") || !strings.Contains(notice.Words, "serasi restore") {
		t.Errorf("the notice is %q", notice.Words)
	}
	if _, said := domain.Say(domain.English, notice.Refusal()); said != notice.Words {
		t.Errorf("a refusal says %q", said)
	}
	if said := domain.Indonesian.Words(notice.Words); !strings.Contains(said, "masih memerlukan suara MGL") {
		t.Errorf("in Indonesian it is %q", said)
	}
}

func TestABarredVoterIsNotNamedWhileSwitchingOnHelps(t *testing.T) {
	f := well()
	f.Peers, f.Group = f.Peers[1:2], &health.Group{Voters: 3, Reachable: 1, Barred: []domain.BalaiCode{"MGL"}}
	hush(&f)
	if notice := f.MajorityNotice(); notice.Words != health.NoMajority("BKS") {
		t.Errorf("the notice is %q", notice.Words)
	}
}

func TestANodeThatLeftTheLeadForItsDiskSaysSo(t *testing.T) {
	f := well()
	f.Group.Reason = participation.SlowDisk
	var history health.History
	history.Examine(f)
	f.Now = f.Now.Add(2 * time.Minute)
	if found := history.Examine(f); !found.Has("disk.slow") {
		t.Errorf("it finds %v", found.Codes())
	}
}
