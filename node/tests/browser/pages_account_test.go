package browser_test

import (
	"fmt"
	"time"
)

var accountPages = []pageRow{
	{name: "link given", as: "admin", path: "/pengguna/baru", says: "Salin tautan", do: func(p *tab) {
		login := fmt.Sprintf("baru%d", time.Now().UnixNano())
		p.fill("login", login)
		p.fill("name", "Uji baru")
		p.pick("roles", "pekerja sosial")
		p.submit()
	}},
	{name: "account, alerts", as: "worker", path: "/akun/kabar", says: "Nama dan nomor kasus tidak disebut"},
	{name: "settings", as: "head", path: "/pengaturan", says: "Kop dan nomor surat"},
	{name: "settings of the admin", as: "admin", path: "/pengaturan", says: "Akun dan peran"},
	{name: "no review after a restore", as: "head", path: "/pemulihan", says: "Tidak ada pemeriksaan yang menunggu"},
	{name: "a password that a revert has lost", path: "/pemulihan/sandi", says: "Konfirmasi kata sandi Anda"},
	{name: "link of a review", path: "/pemulihan/buka", says: "Kode dari tautan"},
	{name: "second people", as: "head", path: "/penegasan", says: "memerlukan dua orang"},
}
