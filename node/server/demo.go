package server

import (
	"net/netip"
	"os"
	"path/filepath"

	"serasi/node/server/datadir"
	"serasi/node/server/settings"
)

// demoStartPage returns the address of the demo's start page, or "". The demo writes that page's host and port into its marker file.
func demoStartPage(c datadir.Config) string {
	if !c.IsDemo() {
		return ""
	}
	marker, err := os.ReadFile(filepath.Join(c.Dir, settings.DemoMarker))
	if err != nil {
		return ""
	}
	at, err := netip.ParseAddrPort(string(marker))
	if err != nil || !at.Addr().IsLoopback() {
		return ""
	}
	return "http://" + at.String()
}
