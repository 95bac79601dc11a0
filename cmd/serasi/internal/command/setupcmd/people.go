package setupcmd

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/command/accountcmd"
	"serasi/cmd/serasi/internal/command/backupcmd"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/client"
)

// The roles that setup gives, as REST names them.
const (
	roleITAdmin = "admin it"
	roleHead    = "kepala balai"
)

// ensureAdmin makes the first account, or signs the IT admin in.
func (s *setup) ensureAdmin(ctx context.Context) error {
	guest, err := s.GuestClient()
	if err != nil {
		return err
	}
	link, err := accountcmd.New(s.App).FirstLink(ctx, guest)
	switch {
	case err == nil:
		err = s.makeAdmin(ctx, guest, link)
	case client.IsStatus(err, http.StatusConflict):
		err = s.signInByFlags(ctx, guest)
	}
	if err != nil {
		return err
	}
	s.api, err = s.SignedInOrAsk(ctx, cli.Login{})
	if err != nil {
		return err
	}
	me, err := s.api.Me(ctx)
	if err == nil && !slices.Contains(me.Roles, roleITAdmin) {
		return &exit.Error{Code: exit.NotAllowed, Message: s.T("setup dikerjakan admin IT", "setup is for the IT admin"), Hint: s.CommandLine("sign-in")}
	}
	return err
}

// signInByFlags asks for step-up at once, because a script cannot be asked again later.
func (s *setup) signInByFlags(ctx context.Context, guest *client.Client) error {
	if s.in.admin.Login == "" {
		return nil
	}
	issued, err := s.SignIn(ctx, guest, cli.Login{Name: s.in.admin.Login, PasswordFile: s.in.admin.PasswordFile, Code: s.in.oneTimeCode}, true)
	if err == nil {
		_, err = s.StoreToken(issued.Token)
	}
	return err
}

func (s *setup) makeAdmin(ctx context.Context, guest *client.Client, link client.AccountLink) error {
	s.heading(s.T("Akun Anda sebagai admin IT", "Your account as IT admin"))
	account, err := guest.BehindLink(ctx, client.BehindLinkInput{Code: link.Code})
	if err != nil {
		return err
	}
	if s.NoInput && account.Demands {
		words := s.T("admin IT harus menghubungkan aplikasi autentikator di tautan ini",
			"the IT admin must connect an authenticator app at this link")
		return errors.Join(accountcmd.New(s.App).ShowLink(link), &exit.Error{Code: exit.Unhealthy, Message: words, Hint: s.resumeHint()})
	}
	s.in.admin.StepUp = true // for the test message
	step := *s.App           // the recovery codes are for the person; stdout is for the readiness list
	step.Stdout, step.Output = s.Stderr, "table"
	return accountcmd.New(&step).ClaimAccount(ctx, guest, link.Code, s.in.admin)
}

// awaitReview waits until two people have checked the accounts that a restore brought back.
func (s *setup) awaitReview(ctx context.Context) error {
	review, err := s.api.GetRestoreReview(ctx)
	if err != nil || !review.Waits {
		return err
	}
	s.heading(s.T("Pemeriksaan akses, di peramban masing-masing", "The review of access, each person in their own browser"))
	if review.First != "" { // new links would make that person begin again
		s.Tell(s.T("%s sudah memeriksa. Bila tautan kedua hilang: %s", "%s has reviewed. If the second link is lost: %s"),
			format.Plain(review.First), s.CommandLine("review", "links"))
	} else if err := s.RunStep(ctx, "review", "links"); err != nil {
		return err
	}
	s.Tell("%s", s.T("Menunggu pemeriksaan itu.", "Waiting for the review."))
	late := &exit.Error{Code: exit.Unhealthy, Message: s.T("akses masih ditangguhkan", "access is still suspended"), Hint: s.resumeHint()}
	return poll.Every(ctx, time.Second, s.in.wait, late, func() (bool, error) {
		review, err := s.api.GetRestoreReview(ctx)
		if exit.AsUnreachable(err) != nil {
			return false, nil
		}
		return !review.Waits, err
	})
}

// makeSheet has the recovery key in force typed back, or makes the first.
func (s *setup) makeSheet(ctx context.Context) error {
	key, err := s.api.GetRecoveryKey(ctx)
	if err != nil {
		return err
	}
	if key.Fingerprint == "" {
		ctx, stop := cli.UntilHangUp(ctx)
		defer stop()
		sheet, err := backupcmd.New(s.App).ReplaceSheet(ctx, s.api, key, s.in.sheet)
		return errors.Join(err, sheet.Discard())
	}
	atHand, err := s.askYes(s.T("Kunci pemulihan dari brankas ada di tangan Anda?", "Do you have the recovery key from the safe at hand?"))
	if err != nil || !atHand {
		return err
	}
	return backupcmd.New(s.App).CheckSheet(ctx, s.api, key)
}

func (s *setup) enterPhone(ctx context.Context) error {
	question := s.T("Nomor telepon piket, untuk balai lain (Enter: nanti)", "Phone number of whoever is on duty, for other balai (Enter: later)")
	return s.untilValid(s.in.phone, "phone", question, "", func(phone string) error {
		profile, err := s.api.OwnProfile(ctx)
		if err != nil {
			return err
		}
		profile.Phone = phone
		_, err = s.api.SetOwnProfile(ctx, profile.Version, profile)
		return err
	})
}

// ensureHead makes the head's account. The head sets it up in their own browser, and types nothing here.
func (s *setup) ensureHead(ctx context.Context) error {
	now, err := nodeconfig.Load(s.App, s.Cmd)
	if err != nil || now.NoCases {
		return err
	}
	users, err := s.api.ListUsers(ctx)
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(users.Items, func(u client.User) bool { return slices.Contains(u.Roles, roleHead) }); i >= 0 {
		if u := users.Items[i]; u.Unclaimed {
			s.Tell(s.T("\nKepala balai belum membuka tautannya. Untuk tautan baru: %s", "\nThe head has not opened their link yet. For a new one: %s"),
				s.CommandLine("user", "link", u.Login))
		}
		return nil
	}
	s.heading(s.T("Akun kepala balai", "The head's account"))
	name, err := s.answer(s.in.headName, "head-name", s.T("Nama lengkap kepala balai (Enter: nanti)", "Full name of the head (Enter: later)"), s.in.head)
	words := strings.Fields(strings.ToLower(name))
	if err != nil || len(words) == 0 {
		return err
	}
	err = s.untilValid(s.in.head, "head", s.T("Nama akun kepala balai", "Login of the head"), words[0], func(login string) error {
		return s.RunStep(ctx, "user", "add", login, "--name="+name, "--role="+roleHead, "--no-input")
	})
	if err != nil {
		return err
	}
	certificate, err := s.api.GetCertificate(ctx)
	if err == nil && certificate.Authority != nil {
		s.Tell(s.T("Sebelum itu kepala balai memasang sertifikat balai dari %s/sertifikat, dan mencocokkan SHA-256 ini:\n%s",
			"Before that they install the balai's certificate from %s/sertifikat, and compare this SHA-256:\n%s"),
			nodeconfig.StaffURL(now), certificate.Authority.Fingerprint)
	}
	return err
}
