package federationcmd

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/cluster/officer"
	"serasi/node/server/member"
)

// An admission follows one balai from its invitation to the officers' decision. All its progress is in
// the ledger and in the files beside the invitation, so the command can be interrupted and repeated.
type admission struct {
	submission
	before      client.Member // when the command began
	code        string
	requestFile string
	expires     time.Time // of the invitation

	motion membership.Motion          // in the request file; zero until the balai has asked to join
	seen   map[[sha256.Size]byte]bool // contents of answer files that need no second look
}

func asksToJoin(member client.Member) bool { return member.Needed > 0 }

func (a Commands) inviteAndWait(ctx context.Context, c *client.Client, code string, flags inviteFlags) (err error) {
	w := admission{
		submission:  submission{app: a, client: c},
		code:        code,
		requestFile: filepath.Join(filepath.Dir(flags.out), code+officer.RequestSuffix),
	}
	w.before, err = findMember(ctx, c, code)
	if err != nil {
		return err
	}
	if err := w.inviteOrResume(ctx, flags); err != nil {
		return err
	}
	member, err := w.wait(ctx)
	if err != nil {
		return err
	}
	_, _ = os.Remove(flags.out), os.Remove(w.requestFile) // both are used up, and harmless if they stay
	a.Tell(a.Paint(terminal.Green, a.T("%s sudah diterima.", "%s is admitted.")), code)
	return a.Facts(member, "Balai", member.Code, a.T("Status", "Standing"), member.Standing)
}

// inviteOrResume keeps the invitation of an interrupted run where it is certain to serve. A second one
// does no harm: the first stays good.
func (w *admission) inviteOrResume(ctx context.Context, flags inviteFlags) error {
	a := w.app
	text, _ := files.ReadText(flags.out) // without it a new one is made
	earlier, err := member.ReadInvitation(strings.TrimSpace(string(text)))
	good := err == nil && string(earlier.Code) == w.code && time.Now().Before(earlier.Expires)
	w.expires = earlier.Expires
	switch {
	case good && asksToJoin(w.before):
		a.Tell(a.T("%s sudah meminta bergabung. Bila server itu memerlukan undangan baru, hapus %s lalu ulangi.",
			"%s has asked to join already. If that server needs a new invitation, delete %s and repeat this."), w.code, flags.out)
		return nil
	case !good || w.before.Standing != "invited":
		invitation, err := a.invite(ctx, w.client, w.code, flags)
		if err != nil {
			return err
		}
		w.expires = invitation.Expires
	}
	if !asksToJoin(w.before) {
		_ = os.Remove(w.requestFile) // one from an earlier admission must not be sent to the officers
	}
	a.Tell(a.T("Kirim %s kepada %s. Menunggu balai itu; sesudah Ctrl-C perintah yang sama melanjutkan.",
		"Send %s to %s. Waiting for that balai; after Ctrl-C the same command goes on."), flags.out, w.code)
	return nil
}

func (w *admission) wait(ctx context.Context) (client.Member, error) {
	lastTrouble := ""
	for {
		member, admitted, err := w.step(ctx)
		if admitted || err != nil && !isTemporary(err) {
			return member, err
		}
		if err != nil && err.Error() != lastTrouble {
			lastTrouble = err.Error()
			w.app.Tell(w.app.T("Masih menunggu: %s", "Still waiting: %s"), lastTrouble)
		}
		if left, isGiven := w.app.WaitLeft(); isGiven && left == 0 {
			return member, &exit.Error{
				Code:    exit.Unhealthy,
				Message: w.app.T("balai itu belum diterima", "that balai is not admitted yet"),
				Hint:    w.app.T("Perintah yang sama melanjutkan.", "The same command goes on."),
			}
		}
		if err := poll.Pause(ctx, time.Second); err != nil {
			return member, err
		}
	}
}

// isTemporary reports whether the node is restarting, has no majority now, or has moved on between two calls.
func isTemporary(err error) bool {
	return exit.AsUnreachable(err) != nil || client.IsStatus(err, http.StatusServiceUnavailable) || client.IsStatus(err, http.StatusConflict)
}

func (w *admission) step(ctx context.Context) (member client.Member, admitted bool, err error) {
	a := w.app
	member, err = findMember(ctx, w.client, w.code)
	hasAsked := w.motion.Bytes != nil
	switch {
	case err != nil:
		return member, false, err
	case asksToJoin(member):
		if err := w.updateRequest(ctx); err != nil {
			return member, false, err
		}
		return member, false, w.takeAnswers(ctx)
	case member.Standing == "active" && member.Key != w.before.Key:
		return member, true, nil
	case hasAsked || time.Now().After(w.expires):
		return member, false, &exit.Error{
			Code:    exit.Failed,
			Message: a.T("undangan atau permintaannya berakhir sebelum balai itu diterima", "the invitation or the request ended before that balai was admitted"),
			Hint:    a.T("Untuk undangan baru: ", "For a new invitation: ") + a.CommandLine("invite", w.code, "--wait"),
		}
	}
	return member, false, nil
}

// updateRequest writes the request, and writes it again if the balai has asked anew or the council has changed.
func (w *admission) updateRequest(ctx context.Context) error {
	a := w.app
	motion, err := a.motion(ctx, w.client, client.Matter{Act: "activate", Code: w.code})
	if err != nil || bytes.Equal(motion.Bytes, w.motion.Bytes) {
		return err
	}
	request, err := motionRequest(ctx, w.client, motion)
	if err != nil {
		return err
	}
	if w.motion.Bytes != nil {
		a.Tell("%s", a.Paint(terminal.Amber, a.T("Permintaannya berubah; jawaban sebelumnya batal.", "The request has changed; earlier answers are void.")))
	}
	a.warnOfRisk(motion)
	if err := a.writeRequest(request, w.requestFile); err != nil {
		return err
	}
	w.motion, w.seen = motion, map[[sha256.Size]byte]bool{}
	folder, err := filepath.Abs(filepath.Dir(w.requestFile))
	a.Tell(a.T("Menunggu %d jawaban. Salin berkas %s dari mereka ke %s.", "Waiting for %d answers. Copy their %s files into %s."),
		motion.Need-motion.Have, officer.AnswerSuffix, folder)
	return err
}

// takeAnswers hands in the new answers beside the request. A bad file is reported once, and the wait goes on.
func (w *admission) takeAnswers(ctx context.Context) error {
	folder := filepath.Dir(w.requestFile)
	entries, err := os.ReadDir(folder)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		// Mail programs and Windows add to a name: "MGL.jawaban (1).txt".
		if !entry.Type().IsRegular() || !strings.Contains(strings.ToLower(entry.Name()), officer.AnswerSuffix) {
			continue
		}
		file, err := files.ReadAtMost(filepath.Join(folder, entry.Name()), officer.MaxFile)
		content := sha256.Sum256(file)
		if w.seen[content] {
			continue
		}
		if err == nil {
			err = w.takeFile(ctx, file)
		}
		if isTemporary(err) {
			return err
		}
		w.seen[content] = true
		if err != nil && !errors.Is(err, errClosed) {
			w.app.Tell("%s: %s", format.Plain(entry.Name()), w.app.Explain(err))
		}
	}
	return nil
}

// takeFile hands in only answers to this admission: nobody has asked for any other decision that lies in the folder.
func (w *admission) takeFile(ctx context.Context, file []byte) error {
	a := w.app
	answers, err := officer.ParseAnswers(file)
	if err != nil {
		return err
	}
	return eachOpen(len(answers), func(i int) error {
		if indexOfMotion(answers[i], w.motion) < 0 {
			return exit.New(a.T("dilewati; ini jawaban atas permintaan lain", "skipped; it answers another request"))
		}
		if err := w.submit(ctx, answers[i]); err != nil {
			return err
		}
		last := w.receipts[len(w.receipts)-1]
		a.Tell(a.T("%s menyetujui: %d / %d", "%s has approved: %d / %d"), last.Officer, last.Have, last.Need)
		return nil
	})
}
