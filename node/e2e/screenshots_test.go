package e2e_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"serasi/node/casework"
	"serasi/node/nodetest"
)

// TestScreenshots takes the pictures of the README's tour, into SCREENSHOTS.
func TestScreenshots(t *testing.T) {
	dir := os.Getenv("SCREENSHOTS")
	if dir == "" {
		t.Skip("make screenshots takes them")
	}
	w := newWorld(t)
	nameStaff(w.srk, map[string]string{"worker": "Ratna Kusuma", "head": "Haryo Wibowo", "supervisor": "Maria Goreti"})
	nameStaff(w.mgl, map[string]string{"worker": "Endah Pratiwi", "head": "Budi Santosa", "supervisor": "Agus Salam"})
	if err := os.MkdirAll(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	for _, s := range []struct {
		name, as, at, path string
		width              int64
		theme              string
	}{
		{"01-masuk", "", "", "/masuk", 900, "light"},
		{"02-hari-ini", "head", "mgl", "/", 1280, "light"},
		{"03-kasus", "worker", "", "/kasus", 1280, "light"},
		{"04-satu-kasus", "worker", "", "/kasus/{case}", 1280, "light"},
		{"05-rujuk", "head", "", "/kasus/{case}/rujuk", 1280, "light"},
		{"06-rujukan", "head", "mgl", "/rujukan/{handoff}", 1280, "light"},
		{"07-asesmen-telepon", "worker", "", "/kasus/{case}/asesmen", 360, "light"},
		{"08-kontras", "worker", "", "/kasus/{case}", 1280, "kontras"},
	} {
		b := w.srk
		if s.at == "mgl" {
			b = w.mgl
		}
		p := open(t, b)
		if s.as != "" {
			p.signIn(s.as)
		}
		p.width(s.width)
		p.visit(w.path(t, s.path))
		p.theme(s.theme)
		b64 := p.picture()
		if len(b64) < 2000 {
			t.Errorf("%s is an empty picture", s.name)
		}
		if err := os.WriteFile(filepath.Join(dir, s.name+".png"), b64, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// nameStaff gives the accounts of a test the names of people, by their logins.
func nameStaff(b *nodetest.Balai, names map[string]string) {
	var users casework.Page[casework.User]
	b.Must("admin", "GET", "/users", nil, &users)
	for _, u := range users.Items {
		if name := names[u.Login]; name != "" {
			b.Must("admin", "PATCH", "/users/"+string(u.ID), nodetest.At{Version: u.Version, Body: map[string]string{"name": name}}, nil)
		}
	}
}

// picture is the page as a PNG, no higher than a screen and a half.
func (p *tab) picture() []byte {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, patience)
	defer cancel()
	png, err := chromedp.Run(ctx, chromedp.CaptureScreenshot())
	if err != nil {
		p.t.Fatalf("picture of %s: %v", p.where(), err)
	}
	return png
}
