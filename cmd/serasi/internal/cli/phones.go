package cli

import (
	"context"
	"strings"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// WarnOfPhones names the phones that may hold unsent work, before a step after which they may not reach the node.
// It never stops that step, because a phone can stay away for good.
func (a *App) WarnOfPhones(ctx context.Context, c *client.Client) {
	phones, err := c.ListPhonesInUse(ctx)
	if err != nil {
		a.TellToCheckPhones()
		return
	}
	if len(phones.Items) == 0 {
		return
	}
	a.Tell("%s", a.T("Telepon ini mungkin masih menyimpan isian lapangan. Minta pemakainya mengirim isian itu dahulu:",
		"These phones may still hold field work. Have their users send it first:"))
	for _, p := range phones.Items {
		row := a.PhoneRow(p)
		a.Tell(a.T("  %s (%s): kontak terakhir %s, belum terkirim saat itu: %s", "  %s (%s): last contact %s, unsent then: %s"),
			row[0], row[1], row[2], row[3])
	}
}

// TellToCheckPhones is for a step that cannot ask the node.
func (a *App) TellToCheckPhones() {
	a.Tell(a.T("Isian di telepon hanya bisa dikirim ke alamat lamanya. Lihat telepon mana: %s",
		"A phone sends its entries only to the address where it stored them. See which phones: %s"), a.CommandLine("address", "--phones"))
}

// PhoneRow returns a phone's label, its workers, its last contact and its unsent work.
func (a *App) PhoneRow(p client.PhoneInUse) []string {
	unsent := format.Either(p.Reported, format.Number(p.Unsent), a.T("tidak diketahui", "unknown"))
	return []string{format.Plain(p.Label), format.Plain(strings.Join(p.Workers, ", ")), a.Time(p.Contact), unsent}
}
