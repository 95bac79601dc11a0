package peerbackup

import (
	"bufio"
	"bytes"
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"serasi/node/domain"
	"serasi/node/domain/revocation"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
)

// A backup peer has the list of revocations as sealed lines in one file, and gives them to their balai without officers.

const (
	revocationsFile         = "noes"
	revocationBytesPerBalai = 256 << 20 // bytes: 360,000 lines, which is eight for each person in ten years of the largest balai
	revocationPadding       = 256
)

// A revocationBox seals lines with a key that every backup of the balai has. The same record gives the same line.
type revocationBox struct {
	aead   cipher.AEAD
	nonces []byte // key
}

func openRevocationBox(f *datadir.Folder) (revocationBox, error) {
	var salt string
	if err := f.Setting(saltRow, &salt); err != nil {
		return revocationBox{}, err
	}
	secret, err := f.DB.Secret("noes 1 "+salt, 64)
	if err != nil {
		return revocationBox{}, err
	}
	return newRevocationBox(secret)
}

func newRevocationBox(secret []byte) (b revocationBox, err error) {
	block, err := aes.NewCipher(secret[:32])
	if err != nil {
		return b, err
	}
	b.nonces = secret[32:]
	b.aead, err = cipher.NewGCM(block)
	return b, err
}

func (b revocationBox) seal(s revocation.Record) []byte {
	text, _ := json.Marshal(s) // of words and a number
	text = append(text, bytes.Repeat([]byte{' '}, (revocationPadding-len(text)%revocationPadding)%revocationPadding)...)
	mac := hmac.New(sha256.New, b.nonces)
	mac.Write(text)
	nonce := mac.Sum(nil)[:b.aead.NonceSize()]
	return base64.RawStdEncoding.AppendEncode(nil, b.aead.Seal(bytes.Clone(nonce), nonce, text, nil))
}

func (b revocationBox) open(line []byte) (s revocation.Record, genuine bool) {
	sealed, err := base64.RawStdEncoding.AppendDecode(nil, line)
	if err != nil || len(sealed) < b.aead.NonceSize() {
		return s, false
	}
	text, err := b.aead.Open(nil, sealed[:b.aead.NonceSize()], sealed[b.aead.NonceSize():], nil)
	return s, err == nil && json.Unmarshal(text, &s) == nil
}

// A tally says which lines a backup peer has, in whatever order.
type tally struct {
	Size int64 `json:"size"` // of the file
	Sum  name  `json:"sum"`  // the names of the lines, by exclusive or
}

func (n name) xor(m name) name {
	subtle.XORBytes(n[:], n[:], m[:])
	return n
}

// with is t after text was added, which begins with a newline: so a line that a power cut tore spoils no other.
func (t tally) with(text []byte) tally {
	for line := range bytes.SplitSeq(text, []byte{'\n'}) {
		if len(line) > 0 {
			t.Sum = t.Sum.xor(nameOf(line))
		}
	}
	t.Size += int64(len(text))
	return t
}

// tallyOf counts as far as the file can be read.
func tallyOf(dir string) (t tally) {
	f, err := os.Open(filepath.Join(dir, revocationsFile))
	if err != nil {
		return t
	}
	defer f.Close() //nolint:errcheck // it was only read
	lines := bufio.NewScanner(f)
	for lines.Buffer(nil, 2*handedBytes); lines.Scan(); {
		t = t.with(lines.Bytes())
	}
	if info, err := f.Stat(); err == nil {
		t.Size = info.Size()
	}
	return t
}

// takeRevocations adds lines at the end, which the balai must know: so none comes twice.
func (s *Service) takeRevocations(w *ward, r request, text []byte) error {
	room := s.freeRoom()
	w.mu.Lock()
	defer w.mu.Unlock()
	switch size := int64(len(text)); {
	case size == 0 || size > handedBytes || text[0] != '\n' || r.From != w.revocations.Size:
		return errBadRequest()
	case size > min(room, revocationBytesPerBalai-w.revocations.Size): // a full shelf holds no revocation back
		return errFull()
	}
	err := writeSynced(filepath.Join(w.dir, revocationsFile), os.O_APPEND, text)
	if err == nil && w.revocations.Size == 0 {
		err = syncPath(w.dir)
	}
	if w.revocations = w.revocations.with(text); err != nil {
		w.revocations = tallyOf(w.dir)
	}
	return err
}

func (w *ward) giveRevocations(r request) ([]byte, error) {
	f, err := os.Open(filepath.Join(w.dir, revocationsFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, errNothingKept()
	} else if err != nil {
		return nil, err
	}
	text, err := io.ReadAll(io.NewSectionReader(f, min(r.From, revocationBytesPerBalai), handedBytes))
	return text, errors.Join(err, f.Close())
}

// askForRevocations returns the genuine lines among the first bytes of a backup peer's file.
func askForRevocations(
	ctx context.Context, line Line, peer domain.BalaiCode, box revocationBox, size int64,
) (map[name]revocation.Record, error) {
	all, unread := map[name]revocation.Record{}, []byte(nil)
	for from := int64(0); from < size; {
		_, text, err := ask(ctx, line, peer, request{Ask: askRevocations, From: from}, nil)
		if err != nil {
			return nil, err
		}
		if int64(len(text)) < min(size-from, handedBytes) || size > revocationBytesPerBalai || len(unread) > 2*handedBytes {
			return nil, errMalformed
		}
		from += int64(len(text))
		lines := bytes.Split(append(unread, text...), []byte{'\n'})
		if from < size {
			lines, unread = lines[:len(lines)-1], lines[len(lines)-1]
		}
		for _, line := range lines {
			if s, genuine := box.open(line); genuine {
				all[nameOf(line)] = s
			}
		}
	}
	return all, nil
}

// laneRevocations is what a lane knows of its backup peer's lines.
type laneRevocations struct {
	known bool
	tally
	sent   int                        // it has so many of this node's lines from the first on
	beyond map[name]revocation.Record // and these, which may not be in the list yet
	full   bool

	hasUnreadable bool // it has lines that are torn, or sealed with another key
}

// hearRevocations reads the backup peer's file only if that is not simply the beginning of this node's list.
func (l *lane) hearRevocations(ctx context.Context, there tally, newest link) error {
	list := l.service.revocations.Load()
	if list == nil {
		return nil
	}
	if l.revocations.known && l.revocations.tally == there {
		return list.noteAnswer(ctx, newest, l.revocations.hasUnreadable)
	}
	from := source{l.peer, newest}
	count, found := list.beginning(there.Sum)
	var lines map[name]revocation.Record
	var err error
	if !found {
		count = 0
		lines, err = askForRevocations(ctx, l.service.federation, l.peer, list.box, there.Size)
	}
	if err == nil {
		err = list.hear(ctx, lines, from)
	}
	if err == nil {
		err = list.noteHeard(ctx, from)
	}
	hasUnreadable := !found && sumOf(lines) != there.Sum
	if err == nil {
		err = list.noteAnswer(ctx, newest, hasUnreadable)
	}
	l.revocations = laneRevocations{known: err == nil, tally: there, sent: count, beyond: lines, hasUnreadable: hasUnreadable}
	loop.Wake(l.service.writes.bell)
	return err
}

// hasUnsentRevocations is false for a backup peer that has nothing yet: it gets a base first.
func (l *lane) hasUnsentRevocations() bool {
	list := l.service.revocations.Load()
	return list != nil && l.revocations.known && !l.revocations.full && l.top.Chain != 0 && l.revocations.sent < list.count()
}

// sendSomeRevocations takes one call at most, so that a long list holds no batch back.
func (l *lane) sendSomeRevocations(ctx context.Context) error {
	if !l.hasUnsentRevocations() {
		return nil
	}
	list, sent, text := l.service.revocations.Load(), l.revocations.sent, []byte(nil)
	var passed []name
	err := list.each(revocationRow.ID, rowOfRevocation(sent).ID, func(s revocation.Record) bool {
		line := list.box.seal(s)
		if _, there := l.revocations.beyond[nameOf(line)]; there {
			passed = append(passed, nameOf(line))
		} else {
			text = append(append(text, '\n'), line...)
		}
		sent++
		return len(text) < chunkBytes
	})
	if err == nil && len(text) > 0 {
		_, err = l.ask(ctx, request{Ask: askPutRevocations, From: l.revocations.Size}, text)
	}
	if l.revocations.full = errors.Is(err, domain.TooMany); l.revocations.full { // rows may still fit
		return nil
	} else if err != nil {
		return err
	}
	l.revocations.tally, l.revocations.sent = l.revocations.with(text), sent
	for _, n := range passed {
		delete(l.revocations.beyond, n)
	}
	return nil
}
