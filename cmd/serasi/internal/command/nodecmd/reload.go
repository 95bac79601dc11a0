package nodecmd

import (
	"slices"
	"strings"

	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/server"
	"serasi/node/server/datadir"
)

// reload reads the settings again and gives the running node what it can take.
// With any fault, everything stays as it was.
func (r *runner) reload(n *server.Node, cfg *datadir.Config) {
	next, err := nodeconfig.Load(r.App, r.cmd)
	var fresh datadir.Config
	if err == nil {
		fresh, err = next.NodeConfig(r.App)
	}
	if err == nil {
		err = next.Locate(n.Adjust(fresh))
	}
	if err != nil {
		r.Tell("%s", r.T("Setelan tetap seperti semula:", "The settings stay as they were:"))
		_ = r.TellError(err) // the node goes on, so no exit code follows
		return
	}
	live, restart := r.now.Changed(next.Reading)
	r.level.Set(levelOf(next.LogLevel))
	cfg.Tuning.Budget, cfg.Tuning.MinFree, cfg.Certificate, cfg.CertKey = fresh.Tuning.Budget, fresh.Tuning.MinFree, fresh.Certificate, fresh.CertKey
	cfg.Settings = fresh.Settings
	cfg.NoCarry, cfg.CarryPerDay = fresh.NoCarry, fresh.CarryPerDay
	cfg.Public.Certificate, cfg.Public.CertKey, cfg.Public.Passes = fresh.Public.Certificate, fresh.Public.CertKey, fresh.Public.Passes
	if len(live) > 0 {
		r.Tell(r.T("Setelan baru berlaku: %s", "New settings are in force: %s"), strings.Join(live, ", "))
	}
	if len(restart) > 0 {
		r.Tell(r.T("Baru berlaku setelah server dijalankan ulang: %s", "In force after a restart of the node: %s"), strings.Join(restart, ", "))
	}
	if slices.Contains(restart, "people-url") || slices.Contains(restart, "people") {
		r.TellToCheckPhones()
	}
	if len(live)+len(restart) == 0 {
		r.Tell("%s", r.T("Setelan dibaca ulang; tidak ada yang berubah. Sertifikat dibaca ulang.", "The settings were read again; nothing changed. The certificate was read again."))
	}
	// r.now keeps the old values of settings that need a restart, so the next reload names them again.
	r.now.PerSecond, r.now.Burst, r.now.MinFree, r.now.LogLevel = next.PerSecond, next.Burst, next.MinFree, next.LogLevel
	r.now.Carry, r.now.CarryPerDay = next.Carry, next.CarryPerDay
	r.now.PublicCertificate, r.now.PublicCertificateKey, r.now.CarryPublic = next.PublicCertificate, next.PublicCertificateKey, next.CarryPublic
	r.now.Certificate, r.now.CertificateKey = next.Certificate, next.CertificateKey
}
