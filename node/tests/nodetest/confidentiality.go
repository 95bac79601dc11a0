package nodetest

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"serasi/node/client"
)

// Leaks returns which of the words stand in data that nobody had to unlock: as
// they are, in any case of their letters, or in hex or base64.
func Leaks(data []byte, words ...string) (found []string) {
	var lower, exact []needle
	for _, w := range words {
		lower = append(lower, needle{bytes.ToLower([]byte(w)), w}, needle{[]byte(hex.EncodeToString([]byte(w))), w})
		exact = append(exact, inBase64(w)...)
	}
	leaked := map[string]bool{}
	data = shortenZeros(data)
	findAll(bytes.ToLower(data), lower, leaked)
	findAll(data, exact, leaked)
	for _, w := range words {
		if leaked[w] {
			found = append(found, w)
		}
	}
	return found
}

// shortenZeros keeps one page of each run of empty pages, which are most of a node's files.
func shortenZeros(data []byte) []byte {
	var empty [4096]byte
	if len(data) < 1<<20 {
		return data
	}
	var kept []byte
	afterEmpty := false
	for page := range slices.Chunk(data, len(empty)) {
		isEmpty := bytes.Equal(page, empty[:])
		if !isEmpty || !afterEmpty {
			kept = append(kept, page...)
		}
		afterEmpty = isEmpty
	}
	return kept
}

// A needle is what a word looks like in data.
type needle struct {
	text []byte
	word string
}

// inBase64 is a word in base64, for each of the three places in a group of three
// bytes where it may begin. The first and last letters depend on what stands beside
// it and are left out.
func inBase64(word string) (all []needle) {
	for shift := range 3 {
		text := base64.RawStdEncoding.EncodeToString(append(make([]byte, shift), word...))
		all = append(all, needle{[]byte(text[(8*shift+5)/6 : 8*(shift+len(word))/6]), word})
	}
	return all
}

// findAll notes the words whose needles stand in data. It looks at each byte once,
// for there are many needles and much data.
func findAll(data []byte, needles []needle, found map[string]bool) {
	var begins [1 << 10]uint64 // a bit for each pair of bytes with which a needle begins
	for _, n := range needles {
		pair := uint(n.text[0])<<8 | uint(n.text[1])
		begins[pair>>6] |= 1 << (pair & 63)
	}
	for i := 1; i < len(data); i++ {
		pair := uint(data[i-1])<<8 | uint(data[i])
		if begins[pair>>6]&(1<<(pair&63)) == 0 {
			continue
		}
		for _, n := range needles {
			if bytes.HasPrefix(data[i-1:], n.text) {
				found[n.word] = true
			}
		}
	}
}

// LeaksInFolder is Leaks for every file of the balai's folder, and for the names
// of the files. It returns the words by file.
func (b *Balai) LeaksInFolder(words ...string) map[string][]string {
	b.c.T.Helper()
	tree, err := readTree(b.Dir)
	if err != nil {
		b.c.T.Fatal(err)
	}
	found := map[string][]string{}
	for name, content := range tree {
		if words := Leaks(slices.Concat([]byte(name), []byte{'\n'}, content), words...); len(words) > 0 {
			found[name] = words
		}
	}
	return found
}

// readTree reads all files of a folder.
func readTree(dir string) (map[string][]byte, error) {
	tree := map[string][]byte{}
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			if errors.Is(err, fs.ErrNotExist) {
				return nil // gone meanwhile
			}
			return err
		}
		name, err := filepath.Rel(dir, path)
		if err != nil {
			return err
		}
		if d.IsDir() {
			tree[name] = nil
			return nil
		}
		b, err := os.ReadFile(path)
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		tree[name] = append([]byte{}, b...)
		return err
	})
	return tree, err
}

// Plant writes a file into the balai's folder.
func (b *Balai) Plant(name string, content []byte) {
	b.c.T.Helper()
	root, err := os.OpenRoot(b.Dir)
	if err != nil {
		b.c.T.Fatal(err)
	}
	defer func() { _ = root.Close() }()
	if err := root.WriteFile(name, content, 0o600); err != nil {
		b.c.T.Fatal(err)
	}
}

// Metrics returns the text of /metrics.
func (b *Balai) Metrics() []byte {
	b.c.T.Helper()
	text, err := b.TryMetrics()
	if err != nil {
		b.c.T.Fatalf("the metrics of %s: %v", b.Code, err)
	}
	return text
}

// TryMetrics is Metrics for a node that may be down. It uses the data folder's token, which needs no account.
func (b *Balai) TryMetrics() ([]byte, error) {
	token, err := os.ReadFile(filepath.Join(b.Dir, "status.token"))
	if err != nil {
		return nil, err
	}
	c := &client.Client{URL: b.URL(), HTTP: &b.http, Token: strings.TrimSpace(string(token))}
	return client.ReadAll(c.Metrics(b.c.T.Context()))
}

// Page returns what the staff's port shows to anybody at a path.
func (b *Balai) Page(path string) []byte {
	b.c.T.Helper()
	resp, err := b.http.Get(b.URL() + path)
	if err != nil {
		b.c.T.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	content, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		b.c.T.Fatalf("%s%s: %s %v", b.Code, path, resp.Status, err)
	}
	return content
}

// File returns the backup as it lies on a disk.
func (s Saved) File() []byte { return slices.Clone(s.file) }

// A Diary keeps all that nodes write to their logs.
type Diary struct {
	mu   sync.Mutex // guards text
	text bytes.Buffer
}

func (d *Diary) Write(p []byte) (int, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.text.Write(p)
}

// Text returns what was written so far.
func (d *Diary) Text() []byte {
	d.mu.Lock()
	defer d.mu.Unlock()
	return bytes.Clone(d.text.Bytes())
}
