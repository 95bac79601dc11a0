package main

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"serasi/node/client"
)

// The roles that setup gives, as REST names them.
const (
	roleITAdmin = "admin it"
	roleHead    = "kepala balai"
)

// ensureAdmin makes the first account, or signs the IT admin in.
func (s *setup) ensureAdmin(ctx context.Context) error {
	guest, err := s.node()
	if err != nil {
		return err
	}
	link, err := s.firstLink(ctx, guest)
	switch {
	case err == nil:
		err = s.makeAdmin(ctx, guest, link)
	case client.IsStatus(err, http.StatusConflict):
		err = s.signInByFlags(ctx, guest)
	}
	if err != nil {
		return err
	}
	s.api, err = s.signedInOrAsk(ctx, login{})
	if err != nil {
		return err
	}
	me, err := s.api.Me(ctx)
	if err == nil && !slices.Contains(me.Roles, roleITAdmin) {
		return &failure{code: exitNotAllowed, words: s.t("setup dikerjakan admin IT", "setup is for the IT admin"), hint: s.command("sign-in")}
	}
	return err
}

// signInByFlags asks for step-up at once, because a script cannot be asked again later.
func (s *setup) signInByFlags(ctx context.Context, guest *client.Client) error {
	if s.in.admin.login == "" {
		return nil
	}
	issued, err := s.signIn(ctx, guest, login{name: s.in.admin.login, pass: s.in.admin.pass, code: s.in.oneTimeCode}, true)
	if err == nil {
		_, err = s.storeToken(issued.Token)
	}
	return err
}

func (s *setup) makeAdmin(ctx context.Context, guest *client.Client, link client.AccountLink) error {
	s.heading(s.t("Akun Anda sebagai admin IT", "Your account as IT admin"))
	account, err := guest.BehindLink(ctx, client.BehindLinkInput{Code: link.Code})
	if err != nil {
		return err
	}
	if s.noInput && account.Demands {
		words := s.t("admin IT harus menghubungkan teleponnya, di tautan ini", "the IT admin has to connect their phone, at this link")
		return errors.Join(s.showLink(link), &failure{code: exitUnhealthy, words: words, hint: s.resumeHint()})
	}
	s.in.admin.stepUp = true // for the test message
	step := *s.app           // the recovery codes are for the person; stdout is for the readiness list
	step.stdout, step.output = s.stderr, "table"
	return step.claimAccount(ctx, guest, link.Code, s.in.admin)
}

// awaitReview waits until two people have checked the accounts that a restore brought back.
func (s *setup) awaitReview(ctx context.Context) error {
	review, err := s.api.GetRestoreReview(ctx)
	if err != nil || !review.Waits {
		return err
	}
	s.heading(s.t("Pemeriksaan akses, di peramban masing-masing", "The review of access, each person in their own browser"))
	if review.First != "" { // new links would make that person begin again
		s.tell(s.t("%s sudah memeriksa. Bila tautan kedua hilang: %s", "%s has reviewed. If the second link is lost: %s"),
			plainText(review.First), s.command("review", "links"))
	} else if err := s.runCommand(ctx, "review", "links"); err != nil {
		return err
	}
	s.tell("%s", s.t("Menunggu pemeriksaan itu.", "Waiting for the review."))
	late := &failure{code: exitUnhealthy, words: s.t("akses masih ditangguhkan", "access is still suspended"), hint: s.resumeHint()}
	return poll(ctx, time.Second, s.in.wait, late, func() (bool, error) {
		review, err := s.api.GetRestoreReview(ctx)
		if unreachable(err) != nil {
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
		ctx, stop := untilHangUp(ctx)
		defer stop()
		sheet, err := s.replaceSheet(ctx, s.api, key, s.in.sheet)
		return errors.Join(err, sheet.discard())
	}
	atHand, err := s.askYes(s.t("Kunci pemulih dari brankas ada di tangan Anda?", "Do you have the recovery key from the safe at hand?"))
	if err != nil || !atHand {
		return err
	}
	return s.checkSheet(ctx, s.api, key)
}

func (s *setup) enterPhone(ctx context.Context) error {
	question := s.t("Nomor telepon piket, untuk balai lain (Enter: nanti)", "Phone number of whoever is on duty, for other balai (Enter: later)")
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
	now, err := s.loadSettings(s.verb)
	if err != nil || now.NoCases {
		return err
	}
	users, err := s.api.ListUsers(ctx)
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(users.Items, func(u client.User) bool { return slices.Contains(u.Roles, roleHead) }); i >= 0 {
		if u := users.Items[i]; u.Unclaimed {
			s.tell(s.t("\nKepala balai belum membuka tautannya. Untuk tautan baru: %s", "\nThe head has not opened their link yet. For a new one: %s"),
				s.command("user", "link", u.Login))
		}
		return nil
	}
	s.heading(s.t("Akun kepala balai", "The head's account"))
	name, err := s.answer(s.in.headName, "head-name", s.t("Nama lengkap kepala balai (Enter: nanti)", "Full name of the head (Enter: later)"), s.in.head)
	words := strings.Fields(strings.ToLower(name))
	if err != nil || len(words) == 0 {
		return err
	}
	err = s.untilValid(s.in.head, "head", s.t("Nama akun kepala balai", "Login of the head"), words[0], func(login string) error {
		return s.runCommand(ctx, "user", "add", login, "--name="+name, "--role="+roleHead, "--no-input")
	})
	if err != nil {
		return err
	}
	certificate, err := s.api.GetCertificate(ctx)
	if err == nil && certificate.Authority != nil {
		s.tell(s.t("Sebelum itu ia memasang sertifikat balai dari %s/sertifikat, dan mencocokkan SHA-256 ini:\n%s",
			"Before that they install the balai's certificate from %s/sertifikat, and compare this SHA-256:\n%s"),
			staffURL(now), certificate.Authority.Fingerprint)
	}
	return err
}
