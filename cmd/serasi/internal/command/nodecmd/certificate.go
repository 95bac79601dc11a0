package nodecmd

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/client"
)

func (a Commands) CertificateCommand() *cobra.Command {
	var asPEM bool
	show := &cobra.Command{
		Use: "show", Args: cobra.NoArgs,
		Short: a.T("Sertifikat yang berlaku, dan sidik jari otoritas yang dipasang petugas", "The certificate in force, and the fingerprint of the authority that staff install"),
		RunE: a.AsGuest(func(ctx context.Context, c *client.Client, _ []string) error {
			s, err := c.GetCertificate(ctx)
			if err != nil || !asPEM {
				return a.showCertificate(s, err)
			}
			if s.Authority == nil && s.Next == nil {
				return exit.Errorf(a.T("server ini tidak memakai otoritas sendiri: %s", "this node uses no authority of its own: %s"), a.sourceOf(s))
			}
			for _, authority := range []*client.BalaiAuthority{s.Authority, s.Next} {
				if authority != nil && err == nil {
					_, err = fmt.Fprint(a.Stdout, authority.Pem)
				}
			}
			return err
		}),
	}
	show.Flags().BoolVar(&asPEM, "pem", false, a.T("hanya sertifikat otoritasnya, untuk dipasang", "only the certificates of the authorities, to install"))
	return a.Group("certificate", a.T("Otoritas balai, yang membuat telepon memercayai server",
		"The balai's certificate authority, which staff install on their devices"),
		show,
		a.SignedInCommand("new", a.T("Siapkan otoritas baru untuk nama server sekarang; belum berlaku",
			"Prepare a new authority for the node's present names; it is not in force yet"),
			func(ctx context.Context, c *client.Client, _ []string) error {
				a.WarnOfPhones(ctx, c)
				return a.showCertificate(c.PrepareAuthority(ctx))
			}),
		a.SignedInCommand("switch", a.T("Berlakukan otoritas yang sudah disiapkan", "Put the prepared authority in force"), a.switchAuthority))
}

func (a Commands) switchAuthority(ctx context.Context, c *client.Client, _ []string) error {
	s, err := c.GetCertificate(ctx)
	if err == nil && s.Next != nil {
		a.WarnOfPhones(ctx, c)
		err = a.Confirm(a.T("ganti", "switch"), a.T("Peramban dan program yang belum memasang otoritas baru tidak lagi memercayai server ini.",
			"Browsers and programs that have not installed the new authority will no longer trust this node."))
	}
	if err != nil {
		return err
	}
	return a.showCertificate(c.SwitchAuthority(ctx))
}

func (a Commands) sourceOf(s client.StaffCertificate) string {
	return cmp.Or(map[string]string{
		"authority":   a.T("otoritas balai; sertifikatnya diperbarui sendiri", "the balai's authority; the certificate renews itself"),
		"self-signed": a.T("ditandatangani sendiri oleh rilis terdahulu", "self-signed by an earlier release"),
		"files":       a.T("berkas pada setelan certificate", "the files of the setting certificate"),
		"none":        a.T("tanpa sertifikat (insecure-http)", "no certificate (insecure-http)"),
	}[s.Source], s.Source)
}

func (a Commands) showCertificate(s client.StaffCertificate, err error) error {
	if err != nil {
		return err
	}
	facts := []string{a.T("Sumber", "Source"), a.sourceOf(s), a.T("Berakhir", "Ends"), a.Time(s.Ends)}
	add := func(label string, authority *client.BalaiAuthority) {
		if authority != nil {
			facts = append(facts, label, authority.Name, "SHA-256", authority.Fingerprint, a.T("Untuk", "For"), strings.Join(authority.Hosts, " "))
		}
	}
	add(a.T("Otoritas", "Authority"), s.Authority)
	add(a.T("Otoritas berikutnya", "Next authority"), s.Next)
	if err = a.Facts(s, facts...); s.Next != nil {
		a.Tell("%s", a.T("Minta petugas memasang otoritas berikutnya dari halaman /sertifikat.", "Have staff install the next authority from the page /sertifikat."))
		a.SuggestNext("certificate", "switch")
	} else if s.Authority != nil {
		a.Tell("%s", a.T("Petugas memasangnya dari halaman /sertifikat, dan mencocokkan SHA-256 ini.", "Staff install it from the page /sertifikat, and compare this SHA-256."))
	}
	return err
}
