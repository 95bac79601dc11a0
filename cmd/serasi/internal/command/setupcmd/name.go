package setupcmd

import (
	"context"
	"errors"
	"slices"
	"strconv"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// ensureName asks which balai this is, unless that is known. It asks only at a terminal, because the scripts that
// pipe their answers to earlier releases have none for this question.
func (s *setup) ensureName(ctx context.Context) error {
	own, err := s.api.OwnProfile(ctx)
	if err != nil || own.Sentra != 0 || own.Unlisted {
		return err
	}
	if s.in.balai == "" && !s.atTerminal() {
		s.Tell(s.T("Balai ini belum memilih namanya: %s", "This balai has not chosen its name: %s"), s.CommandLine("directory", "name", "NAME"))
		words := s.T("Pilih nama balai ini.", "Choose the name of this balai.")
		s.todo = append(s.todo, task{ID: taskName, Step: words, Command: s.CommandLine("directory", "name", "NAME")})
		return nil
	}
	if s.in.balai == "" {
		if err := s.showUnits(ctx); err != nil {
			return err
		}
	}
	question := s.T("Balai mana ini? Nomornya, atau nama baru (Enter: nanti)", "Which balai is this? Its number, or a new name (Enter: later)")
	return s.untilValid(s.in.balai, "balai", question, "", func(answer string) error { return s.identify(ctx, answer) })
}

func (s *setup) atTerminal() bool { return !s.NoInput && s.Keyboard != nil }

// showUnits lists the ministry's units that are no member yet.
func (s *setup) showUnits(ctx context.Context) error {
	all, err := s.api.Directory(ctx, client.DirectoryQuery{})
	if err != nil {
		return err
	}
	s.heading(s.T("Nama balai, untuk surat dan rujukan", "The name of the balai, for letters and referrals"))
	slices.SortFunc(all.Items, func(a, b client.ListedBalai) int { return a.Profile.Sentra - b.Profile.Sentra })
	for _, b := range all.Items {
		if b.Profile.Sentra != 0 && !b.Connected {
			s.Tell("%2d  %s, %s", b.Profile.Sentra, b.Profile.Name, b.Location)
		}
	}
	return nil
}

func (s *setup) identify(ctx context.Context, answer string) error {
	id := client.BalaiIdentity{Name: answer, Region: s.in.region}
	if number, err := strconv.Atoi(answer); err == nil {
		id.Sentra, id.Name = number, ""
	}
	own, err := s.api.IdentifyBalai(ctx, id)
	if lacksRegion(err) && s.atTerminal() {
		question := s.T("Nama itu tidak ada di daftar. Kabupaten atau kotanya", "That name is not in the list. Its regency or city")
		if id.Region, err = s.Ask("region", question); err != nil {
			return err
		}
		own, err = s.api.IdentifyBalai(ctx, id)
	}
	if err == nil {
		s.hasChanged = true
		s.Tell(s.T("Balai ini bernama %s.", "This balai is called %s."), format.Plain(own.Name))
	}
	return err
}

func lacksRegion(err error) bool {
	p, ok := errors.AsType[*client.Problem](err)
	return ok && slices.ContainsFunc(p.Errors, func(f client.FieldError) bool { return f.Location == "body.region" })
}
