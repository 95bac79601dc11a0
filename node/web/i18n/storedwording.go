package i18n

// currentWording is how pages show phrases that case files hold in an earlier wording. The stored
// phrases cannot change, because nodes of every release recognise tasks and consents by them.
var currentWording = map[string]string{
	"Ada laporan kematian. Pastikan, lalu catat bila ia sendiri yang meninggal": "Ada laporan kematian. " +
		"Pastikan, lalu catat bila PM sendiri yang meninggal",
	"Beri tahu balai tempat ia pernah dipindahkan bahwa ia meninggal dunia": "Beri tahu balai tujuan rujukannya " +
		"bahwa PM meninggal dunia",
	"Ia tercatat di dua tempat tidur, dan yang di kasus ini dikosongkan. Periksa di mana ia tidur": "PM tercatat di dua " +
		"tempat tidur, dan yang di kasus ini dikosongkan. Periksa mana yang ditempati",
	"Kabar bahwa orangnya diterima, dilayani, dirujuk, atau selesai": "Informasi bahwa PM diterima, " +
		"dilayani, dirujuk, atau selesai",
	"Kabar tentang tempat dan tahap, dan lewat petugas juga tentang kesehatan": "Informasi tentang tempat dan tahap, " +
		"dan lewat petugas juga tentang kesehatan",
}
