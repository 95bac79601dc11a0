package setupcmd

import (
	"context"
	"net"
	"net/url"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/cluster/health"
	"serasi/node/server/settings"
)

// An answer about a setting is kept as if its flag had been typed, so both take one way into the file.

// propose takes values for settings, unless the node could not start with them.
func (s *setup) propose(values map[string]string) error {
	now, err := nodeconfig.Load(s.App, s.Cmd)
	if err != nil {
		return err
	}
	if _, err := now.With(s.App, values); err != nil {
		return err
	}
	for name, value := range values {
		if err := s.Cmd.Flags().Set(name, value); err != nil {
			return err
		}
	}
	return nil
}

func (s *setup) saveSettings() (changed bool, err error) {
	now, err := nodeconfig.Load(s.App, s.Cmd)
	if err != nil {
		return false, err
	}
	if _, err := now.NodeConfig(s.App); err != nil {
		return false, err
	}
	var names []string
	for _, key := range settings.Keys() {
		if s.Cmd.Flags().Changed(key.Name) && key.Name != "passphrase-file" {
			names = append(names, key.Name)
		}
	}
	return nodeconfig.Write(s.App, now, names)
}

// given returns the value of a setting's flag if it was typed or answered.
func (s *setup) given(name string) string {
	if f := s.Cmd.Flag(name); f.Changed {
		return f.Value.String()
	}
	return ""
}

func (s *setup) askOutsideAddress() error {
	now, err := nodeconfig.Load(s.App, s.Cmd)
	if err != nil || now.Rehearsal || s.given("advertise") != "" {
		return err
	}
	_, port, _ := net.SplitHostPort(now.Listen)
	s.Tell(s.T("Balai lain menghubungi balai ini dari internet. Teruskan port %s/tcp di router ke server ini.",
		"Other balai dial this one from the internet. Forward port %s/tcp at the router to this server."), port)
	s.Tell("%s", s.T("Satu anggota harus punya nama DNS atau alamat IP tetap, supaya balai yang sempat mati menemukan federasi lagi.",
		"One member needs a DNS name or a fixed IP address, so that a balai that was off finds the federation again."))
	question := s.T("Nama atau alamat router dari luar", "Outside name or address of the router")
	return s.untilValid("", "advertise", question, now.Advertise, func(address string) error {
		address = nodeconfig.WithPort(address, now.Listen)
		if err := s.propose(map[string]string{"advertise": address}); err != nil {
			return err
		}
		return s.askIfFixed(address)
	})
}

// askIfFixed asks about an IP address. Without an answer the matter stays on the readiness list.
func (s *setup) askIfFixed(address string) error {
	host, _, _ := net.SplitHostPort(address)
	isOpen := net.ParseIP(host) != nil && s.given("fixed-address") == ""
	if !isOpen || !s.atTerminal() {
		return nil
	}
	isFixed, err := s.askYes(s.T("Apakah penyedia internet menjamin alamat IP itu tetap?", "Does your provider guarantee that IP address?"))
	if err != nil {
		return err
	}
	return s.propose(map[string]string{"fixed-address": strconv.FormatBool(isFixed)})
}

// ensureOutsideAddress asks only where the address is at fault, and not where no other balai has tried it yet.
func (s *setup) ensureOutsideAddress(ctx context.Context) error {
	item, err := s.item(ctx, health.ItemAddress)
	isAtFault := strings.HasPrefix(item.Command, "serasi address") || item.Command == "serasi setup" && s.atTerminal()
	if err != nil || !isAtFault {
		return err
	}
	s.heading(format.Plain(item.Title + ": " + item.Evidence))
	if err := s.askOutsideAddress(); err != nil {
		return err
	}
	return s.applySettings(ctx)
}

// askStaffAddress opens the staff's port to the balai's network. The machine's own address is not written
// into the settings, so that the links follow if it changes.
func (s *setup) askStaffAddress() error {
	now, err := nodeconfig.Load(s.App, s.Cmd)
	if err != nil || now.Rehearsal || now.InsecureHTTP {
		return err
	}
	if now.People == settings.Defaults().People && now.PeopleProxy == "" && s.given("people") == "" {
		now.People = nodeconfig.WithPort("0.0.0.0", now.People)
	}
	suggestion := nodeconfig.StaffURL(now)
	s.Tell("%s", s.T("Alamat untuk petugas harus tetap, karena telepon menyimpan isian lapangan di bawah alamat itu. "+
		"Pakai nama DNS, atau alamat IP yang dipesan untuk server ini di router (reservasi DHCP).",
		"The address for staff must stay the same, because phones store field work under it. "+
			"Use a DNS name, or an IP address that the router reserves for this server (a DHCP reservation)."))
	question := s.T("Alamat tetap yang dibuka petugas di peramban", "Fixed address that staff open in their browser")
	return s.untilValid(s.given("people-url"), "people-url", question, suggestion, func(address string) error {
		if !strings.Contains(address, "://") {
			address = "https://" + nodeconfig.WithPort(strings.TrimSuffix(address, "/"), now.People)
		}
		if hasIncompleteIP(address) {
			words := s.T("harus nama DNS, atau alamat IP yang lengkap", "must be a DNS name, or a complete IP address")
			return exit.Usagef("--people-url", "%s", words)
		}
		values := map[string]string{"people": now.People}
		if address != suggestion {
			values["people-url"] = strings.ToLower(address)
		}
		if former, err := url.Parse(now.SignInURL); err == nil && (now.SignInURL == suggestion || net.ParseIP(former.Hostname()) != nil) {
			values["sign-in-url"] = address
		}
		return s.propose(values)
	})
}

// hasIncompleteIP reports whether a host ends in a number and is no IP address. A browser never looks such a name up.
func hasIncompleteIP(address string) bool {
	u, err := url.Parse(address)
	if err != nil {
		return false // the check of the settings refuses it
	}
	host := u.Hostname()
	_, err = strconv.Atoi(host[strings.LastIndexByte(host, '.')+1:])
	return err == nil && net.ParseIP(host) == nil
}

// warnOfNewStaffAddress asks the node while it still runs at the former address.
func (s *setup) warnOfNewStaffAddress(ctx context.Context) {
	withoutFlags := &cobra.Command{}
	withoutFlags.Flags().AddFlag(s.Cmd.Flag("config"))
	former, err1 := nodeconfig.Load(s.App, withoutFlags)
	next, err2 := nodeconfig.Load(s.App, s.Cmd)
	if err1 != nil || err2 != nil || nodeconfig.StaffURL(former) == nodeconfig.StaffURL(next) {
		return // saving the settings reports their faults
	}
	c, err := s.UserClient()
	if err != nil {
		s.TellToCheckPhones()
		return
	}
	s.WarnOfPhones(ctx, c)
}

// ensureCertificate comes before any link is printed.
func (s *setup) ensureCertificate(ctx context.Context) error {
	return s.whenOpen(health.ItemCertificate, func(ctx context.Context) error {
		if err := s.askStaffAddress(); err != nil {
			return err
		}
		if err := s.applySettings(ctx); err != nil {
			return err
		}
		for _, command := range []string{"new", "switch"} {
			item, err := s.item(ctx, health.ItemCertificate)
			if err != nil {
				return err
			}
			if item.Command != "serasi certificate "+command || command == "switch" && !s.switchesNow() {
				continue
			}
			s.hasChanged = true
			if err := s.RunStep(ctx, "certificate", command, "--yes"); err != nil {
				return err
			}
			if err := poll.Pause(ctx, checkupLife); err != nil {
				return err
			}
		}
		return s.reconnect()
	})(ctx)
}

func (s *setup) switchesNow() bool {
	question := s.T("Pakai otoritas baru sekarang? Peramban yang belum memasangnya akan memberi peringatan",
		"Use the new authority now? Browsers that have not installed it will warn")
	if s.Yes {
		return true
	}
	yes, _ := s.askYes(question) // without an answer it stays on the list
	return yes
}

func (s *setup) askYes(question string) (bool, error) {
	answer, err := s.answer("", "no-input", question+s.T(" (ya/tidak)", " (yes/no)"), "")
	answer = strings.ToLower(answer)
	return strings.HasPrefix(answer, "y") || answer == "iya" || answer == "sudah", err
}
