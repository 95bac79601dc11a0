package backup

import (
	"crypto/rand"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

var documentsMB = flag.Int("documents-mb", 100, "megabytes of documents in BenchmarkDailyBackup; it needs three times that on disk")

// BenchmarkDailyBackup times a day's backup with 20 MB of new documents, and restic's on the same files.
func BenchmarkDailyBackup(b *testing.B) {
	if _, err := exec.LookPath("restic"); err != nil {
		b.Skip("restic is not installed")
	}
	o, repo, cache := newOffice(b), b.TempDir(), b.TempDir()
	restic := func(args ...string) time.Duration {
		cmd := exec.CommandContext(b.Context(), "restic", append(args, "--repo", repo, "--cache-dir", cache)...)
		cmd.Env = append(os.Environ(), "RESTIC_PASSWORD=benchmark")
		began := time.Now()
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("restic: %v: %s", err, out)
		}
		return time.Since(began)
	}
	backUpBoth := func(newMB int) (ours, theirs time.Duration) {
		for range newMB {
			o.upload(rand.Text(), 1e6)
			clear(o.documents)
		}
		o.pass(1)
		began := time.Now()
		o.backUp(false)
		ours = time.Since(began)
		return ours, restic("backup", "--compression", "off", filepath.Join(o.Config.Dir, "blobs"), filepath.Join(o.Config.Dir, "node.db"))
	}
	restic("init")
	backUpBoth(*documentsMB)
	var ours, theirs time.Duration
	for b.Loop() {
		serasi, other := backUpBoth(20)
		ours += serasi
		theirs += other
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(ours.Seconds()/float64(b.N), "serasi-s/day")
	b.ReportMetric(theirs.Seconds()/float64(b.N), "restic-s/day")
	b.ReportMetric(o.bytesIn("backups/*")/o.bytesIn("blobs/*"), "times-the-documents")
}
