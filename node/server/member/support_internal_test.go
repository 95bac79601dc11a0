package member

import (
	"testing"

	"serasi/federation"
	"serasi/node/cluster/peer"
)

func TestAMemberIsJudgedByItsStatementAndItsVersion(t *testing.T) {
	of09 := &federation.Reachability{}
	of10 := &federation.Reachability{FollowsReturns: true}
	for _, tt := range []struct {
		name    string
		way     *federation.Reachability
		version string
		want    peer.Support
	}{
		{"1.1", of10, "1.1+4f8dfec4", peer.Supported},
		{"1.10", of10, "v1.10.0", peer.Supported},
		{"1.0 or 1.1, switched off", of10, "", peer.Supported},
		{"1.0", of10, "1.0+f20f21b7", peer.NeedsUpgrade},
		{"1.0 by its commit", of10, "f20f21b7", peer.NeedsUpgrade},
		{"a build without a number", of10, "dev", peer.Supported},
		{"0.9, switched off", of09, "", peer.NeedsUpgrade},
		{"gone back to 0.9", of09, "1.1+4f8dfec4", peer.NeedsUpgrade},
		{"gone back to 0.2", of10, "0a263ef5", peer.NeedsUpgrade},
		{"a tagged 0.9", nil, "v0.9.0", peer.NeedsUpgrade},
		{"no statement", nil, "", peer.NeverHeard},
		{"no statement yet", nil, "1.1+dev", peer.NeverHeard},
	} {
		var way federation.Reachability
		if tt.way != nil {
			way = *tt.way
		}
		if got := judgeRelease(way, tt.way != nil, tt.version); got != tt.want {
			t.Errorf("%s: %d, want %d", tt.name, got, tt.want)
		}
	}
}
