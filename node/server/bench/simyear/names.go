package simyear

import "strings"

var (
	firstNames = map[string][]string{
		"L": strings.Fields(`Agus Ahmad Anton Bagus Budi Danang Darmanto Dedi Edi Eko Fajar Hadi Hartono Hendra Heru Imam Irfan Joko Kardi
			Marjono Mulyono Purwanto Rahmat Ridwan Rudi Sarjono Sukardi Sunarto Suparman Sutrisno Taufik Teguh Wagiman Wahyu Yanto Yusuf`),
		"P": strings.Fields(`Aminah Anisa Asih Darmi Endah Fatimah Hartini Ika Jumiati Kartini Lasmi Lilis Marsinah Maryati Murni Nanik Ngatini
			Nurul Partini Poniyem Rina Rukmini Sari Siti Sri Sulastri Sumiati Suryani Titik Tukinem Umi Warsini Wiwik Yanti Yuliana Zahra`),
	}
	secondNames = map[string][]string{
		"L": strings.Fields(`Basuki Cahyono Darmawan Firmansyah Gunadi Handoko Hermawan Hidayat Irawan Kurniawan Kuswanto Laksono Maulana
			Nugroho Pambudi Prabowo Prasetyo Pratama Purnomo Raharjo Santoso Saputro Setiawan Subagyo Suryadi Susanto Wibisono Widodo`),
		"P": strings.Fields(`Agustina Anggraeni Astuti Damayanti Fitriani Hapsari Hastuti Indriani Khasanah Kurniasih Lestari Maharani Mulyani
			Ningsih Nurhayati Oktaviani Pertiwi Purwanti Puspitasari Rahayu Rahmawati Setyowati Susanti Utami Wahyuni Widyawati Wulandari`),
	}
	middleNames = []string{"", "Dwi", "Tri", "Nur", "Eka", "Catur", "Panca", "Sapta"}
)

// name returns a name that fits the sex. Middle names are used once those without one have run out, so
// the first 7,000 of each sex differ.
func (g *generator) name(sex string) string {
	if len(g.names[sex]) == 0 {
		middle := middleNames[g.nameRounds[sex]%len(middleNames)]
		g.nameRounds[sex]++
		var all []string
		for _, first := range firstNames[sex] {
			for _, second := range secondNames[sex] {
				all = append(all, strings.Join(strings.Fields(first+" "+middle+" "+second), " "))
			}
		}
		g.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		g.names[sex] = all
	}
	name := g.names[sex][0]
	g.names[sex] = g.names[sex][1:]
	return name
}
