package main

import (
	"testing"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/host/nodeconfig"
)

func TestPracticeModeGossipsAtThePaceOfItsProfile(t *testing.T) {
	for profile, wantQuick := range map[string]bool{"wan": false, "lan": true} {
		var s nodeconfig.Settings
		s.Rehearsal, s.Profile = true, profile
		s.Key, s.Listen, s.People = "file:root.key", "127.0.0.1:1", "127.0.0.1:2"
		app := cli.Silent()
		app.Dir = t.TempDir()
		cfg, err := s.NodeConfig(app)
		if err != nil {
			t.Fatal(err)
		}
		if isQuick := cfg.Tuning.GossipInterval > 0; isQuick != wantQuick || !cfg.IsRehearsal() {
			t.Errorf("with the profile %s the tuning is %+v", profile, cfg.Tuning)
		}
	}
}
