package officercmd

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/cluster/officer"
)

// usualKey is the key file of the guide, which needs no flag.
const usualKey = "officer.key"

type signFlags struct {
	key, passphraseFile, out, build string
	fingerprints                    []string // that the requests must have
}

func (t Terminal) signCommand() *cobra.Command {
	var flags signFlags
	cmd := &cobra.Command{
		Use:   "sign FILE...",
		Short: t.pick("Baca permintaan dari balai, lalu tulis jawabannya satu per satu", "Read requests from balai, and write an answer to each"),
		Args:  cobra.MinimumNArgs(1),
		RunE:  func(_ *cobra.Command, args []string) error { return t.signAll(args, flags) },
	}
	f := cmd.Flags()
	f.StringVar(&flags.key, "officer", "", t.pick("berkas kunci admin pusat; tanpa ini ", "file of the officer key; without it ")+usualKey)
	f.StringVar(&flags.out, "out", "", t.pick("berkas jawaban; - untuk stdout", "file of the answer; - for stdout"))
	f.StringVar(&flags.build, "build", "", t.pick("untuk rilis: folder hasil make dist Anda sendiri, yang harus sama",
		"for a release: the folder of your own make dist, which must be the same"))
	f.StringArrayVar(&flags.fingerprints, "fingerprint", nil, t.pick(
		"tanda tangani tanpa bertanya, hanya bila kode verifikasinya ini; ulangi untuk beberapa permintaan",
		"sign without asking, but only a request with this fingerprint; repeat it for several requests"))
	t.passphraseFlag(cmd, &flags.passphraseFile)
	return cmd
}

// ReadFile reads a request or an answer; - is stdin.
func (t Terminal) ReadFile(path string) ([]byte, error) {
	if path == "-" {
		return io.ReadAll(io.LimitReader(t.Stdin, officer.MaxFile))
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	content, err := io.ReadAll(io.LimitReader(f, officer.MaxFile))
	return content, errors.Join(err, f.Close())
}

// Show tells what a request does, and its fingerprint.
func (t Terminal) Show(request officer.Request) (officer.Description, error) {
	description, err := request.Describe(t.Language)
	if err != nil {
		return description, err
	}
	t.Tell("%s", strings.Join(description.Lines, "\n"))
	t.Tell("%s\n  %s", t.pick("Kode verifikasi:", "Fingerprint:"), request.Fingerprint())
	return description, nil
}

// A signer opens an officer's key once, when the first request was confirmed.
type signer struct {
	Terminal
	keyFile, passphraseFile string
	fingerprints            []string // if any are given, they replace the question

	written    []writtenAnswer
	hasChanged bool

	key       *officer.Key
	isBlocked bool // the key did not open, or nobody answers, so no further request can be signed
}

// A writtenAnswer is what -o json says of one answer file.
type writtenAnswer struct {
	File        string `json:"file"`
	Fingerprint string `json:"fingerprint"`
}

// Approve shows a request, asks the officer, and signs it with the key in a file.
func (t Terminal) Approve(request officer.Request, keyFile, passphraseFile string) (officer.Answer, error) {
	s := &signer{Terminal: t, keyFile: keyFile, passphraseFile: passphraseFile}
	return s.approve(request)
}

func (s *signer) approve(request officer.Request) (answer officer.Answer, err error) {
	description, err := s.Show(request)
	if err != nil {
		return answer, err
	}
	if err := s.agree(request, description); err != nil {
		s.isBlocked = errors.Is(err, context.Canceled)
		return answer, err
	}
	if err := s.openKey(); err != nil {
		s.isBlocked = true
		return answer, err
	}
	answer, err = s.key.Answer(request)
	answer.Name = nameOf(s.keyFile, *s.key).Signed
	return answer, err
}

// agree compares the fingerprint if the command line names one, also with --yes. Otherwise it asks.
func (s *signer) agree(request officer.Request, description officer.Description) error {
	if len(s.fingerprints) == 0 {
		return s.Confirm(description.Word, description.Check)
	}
	isExpected := func(given string) bool { return PlainHex(given) == PlainHex(request.Fingerprint()) }
	if !slices.ContainsFunc(s.fingerprints, isExpected) {
		return errors.New(s.pick("kode verifikasi tidak cocok; tidak ada yang ditandatangani",
			"the fingerprints differ; nothing was signed"))
	}
	return nil
}

// PlainHex returns a fingerprint or an id without the capitals and separators that people type.
func PlainHex(s string) string {
	return strings.ToLower(strings.NewReplacer("-", "", " ", "", ":", "").Replace(s))
}

func (s *signer) openKey() error {
	if s.key != nil {
		return nil
	}
	if err := s.Need(&s.keyFile, "officer", s.pick("Berkas kunci admin pusat", "File of the officer key")); err != nil {
		return err
	}
	key, err := s.OpenKey(s.keyFile, "--officer", s.passphraseFile)
	if err != nil {
		return err
	}
	s.key = &key
	return nil
}

// signAll shows and confirms each request by itself, because each has its own phone call. One that is refused
// does not hold the others up.
func (t Terminal) signAll(paths []string, flags signFlags) error {
	if _, err := os.Stat(usualKey); err == nil && flags.key == "" {
		flags.key = usualKey
	}
	s := &signer{Terminal: t, keyFile: flags.key, passphraseFile: flags.passphraseFile, fingerprints: flags.fingerprints}
	if len(paths) == 1 {
		return s.sign(paths[0], flags)
	}
	if flags.out != "" || slices.Contains(paths, "-") {
		return t.BadInput("--out", errors.New(t.pick("beberapa permintaan harus berupa berkas, dan tiap jawaban ditulis di sampingnya",
			"several requests must be files, and each answer is written beside its request")))
	}
	var unsigned []string
	for i, path := range paths {
		t.Tell("\n[%d/%d] %s", i+1, len(paths), path)
		err := s.sign(path, flags)
		if s.isBlocked {
			return err
		}
		if err != nil {
			t.Tell("%s", err)
			unsigned = append(unsigned, path)
		}
	}
	if len(unsigned) > 0 {
		return errors.New(t.pick("tidak ditandatangani: ", "not signed: ") + strings.Join(unsigned, ", "))
	}
	return nil
}

func (s *signer) sign(path string, flags signFlags) error {
	t := s.Terminal
	file, err := t.ReadFile(path)
	if err != nil {
		return t.BadInput("FILE", err)
	}
	request, plainJSON, err := officer.ParseRequest(file)
	if err != nil {
		return t.BadInput(path, err)
	}
	if err := t.compareBuild(request, flags.build); err != nil {
		return err
	}
	answer, err := s.approve(request)
	if err != nil {
		return err
	}
	if council := request.Council.Officers; len(council) > 0 && !slices.Contains(council, answer.Officer) {
		return t.NotAllowed(answer.Signer(), errors.New(t.pick(
			"kunci ini bukan milik admin pusat yang sekarang; sebutkan kunci lain dengan --officer",
			"this key is not in today's council; name another one with --officer")))
	}
	if plainJSON {
		return s.writeAnswer(request, flags.out, answer.PlainJSON())
	}
	if flags.out == "" && path != "-" {
		// The key is part of the name, so that the answers of all officers fit into one folder.
		stem := strings.TrimSuffix(path, filepath.Ext(path))
		flags.out = stem + "." + answer.MotionSignature(0).Officer[:8] + officer.AnswerSuffix
	}
	return s.writeAnswer(request, flags.out, answer.Encode())
}

func (s *signer) writeAnswer(request officer.Request, path string, content []byte) error {
	t := s.Terminal
	if path == "" || path == "-" {
		_, err := t.Stdout.Write(content)
		return err
	}
	old, _ := t.ReadFile(path) // usually there is none
	if officer.IsKeyFile(old) {
		return t.BadInput("--out", errors.New(t.pick("itu berkas kunci; tidak ditimpa", "that is a key file; it is not overwritten")))
	}
	words := t.pick("Sudah ditandatangani sebelumnya. Jawabannya ada di %s", "It was signed already. The answer is in %s")
	if !bytes.Equal(old, content) {
		if err := writeWhole(path, content, 0o644); err != nil {
			return t.BadInput("--out", err)
		}
		s.hasChanged = true
		words = t.pick("Ditandatangani. Kirim berkas ini kepada yang meminta: %s", "Signed. Send this file back to who asked: %s")
	}
	t.Tell(words, path)
	s.written = append(s.written, writtenAnswer{File: path, Fingerprint: request.Fingerprint()})
	if t.AddToJSON != nil {
		t.AddToJSON("answers", s.written)
		t.AddToJSON("changed", s.hasChanged)
	}
	return nil
}

// compareBuild refuses a release that differs from what the officer has built in a folder.
func (t Terminal) compareBuild(request officer.Request, folder string) error {
	if folder == "" {
		return nil
	}
	own, err := os.ReadFile(filepath.Join(folder, "RELEASE"))
	if err != nil {
		return t.BadInput("--build", err)
	}
	if len(request.Texts) != 1 || request.Texts[0].Body != string(own) {
		return errors.New(t.pick("hasil bangun Anda berbeda dari yang diminta: jangan tanda tangani; bandingkan commit dan versi Go",
			"your build differs from the requested one: do not sign; compare the commit and the version of Go"))
	}
	t.Tell("%s", t.pick("Hasil bangun Anda sama persis.", "Your build is the same, to the byte."))
	return nil
}
