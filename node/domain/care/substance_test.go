package care_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

func stops(allergy, medicine string) bool { return care.Allergies{To: allergy}.Name(medicine) }

func TestTheAllergyCheckOnAPublicList(t *testing.T) {
	text, err := os.ReadFile("testdata/substances.txt")
	if err != nil {
		t.Fatal(err)
	}
	var local, international, misses, alarms []string
	for line := range strings.Lines(string(text)) {
		if a, b, _ := strings.Cut(strings.TrimSpace(line), "="); line[0] != '#' {
			local, international = append(local, a), append(international, b)
		}
	}
	for i, name := range local {
		if !stops(name, international[i]+" 5 mg") || !stops(international[i], name+" 5 mg") {
			misses = append(misses, name)
		}
		for j := range i {
			if stops(name, international[j]) || stops(international[i], local[j]) || stops(name, local[j]) {
				alarms = append(alarms, local[j]+" / "+name)
			}
		}
	}
	t.Logf("%d substances, %d pairs", len(local), len(local)*(len(local)-1)/2)
	if want := []string{"dehidro artemisin"}; !slices.Equal(misses, want) { // misspelled in the list
		t.Errorf("misses: %q, want %q", misses, want)
	}
	want := []string{"kalsium glukonat / kalsium karbonat", "benzatin benzil penisillin / prokain benzilpenisilin"}
	if !slices.Equal(alarms, want) {
		t.Errorf("alarms between different entries: %q, want %q", alarms, want)
	}
}

func TestAllergiesAsPeopleTypeThem(t *testing.T) {
	for pair, want := range map[[2]string]bool{
		{"udang; Amoxycillin (gatal)", "Amoksisilin 500mg"}:      true,
		{"CTM", "Chlorpheniramine 4 mg"}:                         true,
		{"seftriakson", "Ceftriaxone"}:                           true,
		{"asam valproat", "Sodium valproate"}:                    true,
		{"metil prednisolon", "Methylprednisolone"}:              true,
		{"sulfat", "Ferrous sulphate"}:                           true,
		{"obat batuk", "Obat cacing"}:                            false,
		{"parasetamol 500 mg tablet", "Metformin 500 mg tablet"}: false,
		{"penisilin", "Amoxicillin"}:                             false, // a family
		{"parasetamol", "Panadol"}:                               false, // a brand
	} {
		if stops(pair[0], pair[1]) != want {
			t.Errorf("%q: want %v", pair, want)
		}
	}
}

func TestSpellingHidesNeitherADoubleNorASecret(t *testing.T) {
	if !care.SameMedicine("Karbamazepin 200 mg", "carbamazepine 200mg") {
		t.Error("two spellings are two medicines")
	}
	if care.SameMedicine("Vitamin C", "Vitamin K") || care.SameMedicine("Fenitoin 100 mg", "Fenitoin 10 mg") {
		t.Error("two medicines are one")
	}
	if care.ConfidentialityOfMedicine("Efafirens") != domain.SecretHIV {
		t.Error("a spelling makes an antiretroviral an ordinary medicine")
	}
}

func TestWhichMedicinesShareASubstance(t *testing.T) {
	for names, want := range map[[2]string]bool{
		{"Amlodipin 5 mg", "amlodipine besilat 10mg tablet"}: true,
		{"Haloperidol 2 mg", "Haloperidol dekanoat"}:         true,
		{"PCT", "Parasetamol sirup"}:                         true,
		{"Co-trimoxazole", "Kotrimoksazol"}:                  true,
		{"TLD", "TLD (tenofovir)"}:                           true,
		{"Vitamin B12", "vitamin b12 50 mcg tablet"}:         true,
		{"Vitamin B12", "Vitamin B6"}:                        false,
		{"Vitamin B kompleks", "Vitamin C"}:                  false,
		{"Tablet Fe", "Amlodipin tablet"}:                    false,
		{"Asam folat", "Asam mefenamat"}:                     false,
		{"Flufenazin dekanoat", "Haloperidol dekanoat"}:      false,
	} {
		if care.SubstanceOf(names[0]).Overlaps(care.SubstanceOf(names[1])) != want {
			t.Errorf("%q: want %v", names, want)
		}
	}
}

// products are spelled as in the stock list of a district health office, which follows the national formulary, or as
// staff add to that. Each line is one substance.
var products = []string{
	"Amitriptilin tablet salut 25 mg (HCl) | Amitriptyline dari RSJD",
	"Amlodipin tablet 5 mg | Amlodipine besilat 10 mg Kimia Farma",
	"Amoksisilin kaplet 500 mg | Amoksisilin sirup kering 250 mg/5ml",
	"Antasida DOEN I tablet kunyah | Antasida DOEN II suspensi",
	"Anti-fungi DOEN Kombinasi",
	"Asam Askorbat (Vitamin C) tablet 50 mg", "Asam Folat tablet 1 mg", "Asam Mefenamat kaplet 500 mg",
	"Asam valproat tablet salut enterik 250 mg | Natrium valproat sirup",
	"Atropin Sulfat tablet 0,5 mg", "Budesonid inhaler 200 mcg", "Betametason krim", "Hidrokortison krim 2,5 %",
	"Deksametason tablet 0,5 mg | Deksametason injeksi i.v. 5 mg/ml",
	"Diazepam injeksi 5 mg/ml | Diazepam 2 mg tablet | Diazepam larutan rektal 5 mg/2,5 ml | Stesolid (diazepam) rektal",
	"Difenhidramin injeksi i.m. 10 mg/ml (HCl)",
	"Fenitoin Natrium Kapsul 50 mg | Phenytoin 100 mg",
	"Fenobarbital injeksi 50 mg/ml | Fenobarbital tablet 30 mg",
	"Ferro sulfat tab salut 300 mg", "Flufenazin dekanoat injeksi 25 mg/ml dari RSJD",
	"Fitomenadion (Vit.K1) tablet salut gula 10 mg | Fitomenadion (Vit K1) injeksi 2 mg/ml",
	"Furosemid tablet 40 mg | Furosemid inj 10 mg/mL (i.v./i.m.)",
	"Glibenklamida tablet 5 mg Kimia Farma", "Glimepirid tablet 1 mg Indofarma",
	"Haloperidol tablet 0,5 mg | Haloperidol injeksi 5mg/ml | Haloperidol dekanoat 50 mg/ml dari RSJD",
	"Hidroklorotiazida (HCT) tablet 25 mg | HCT 25 mg",
	"Isosorbid Dinitrat tablet sublingual 5 mg", "Karbamazepin tablet kunyah 200 mg",
	"Kloramfenikol kapsul 250 mg | Kloramfenikol salep mata 1 %", "Oksitetrasiklin salep mata 1%(HCl)",
	"Klorfeniramina Maleat (CTM) tablet 4 mg | CTM",
	"Klorpromazin HCl injeksi 5 mg/ml | Klorpromazin HCL 100 mg tablet salut | CPZ 100 mg",
	"Kotrimoksazol DOEN I (dewasa) kombinasi | Co-trimoxazole 480 mg",
	"Metformin HCl tablet 500 mg | Metformin tablet salut selaput 850 mg Indofarma",
	"Metilprednisolon 4 mg", "Prednison tablet 5 mg", "Natrium Bikarbonat tab 500 mg",
	"Natrium Diklofenak tablet 25 mg | Kalium diklofenak tablet salut enterik 50 mg",
	"Parasetamol sirup 120 mg / 5 ml | Paracetamol tablet 500 mg | PCT 500",
	"Piridoksin HCL (Vit B6) Tab 10 mg | Piridoksin (vitamin B6) tab 25 mg",
	"Retinol (vitamin A) kaps lunak 100.000 UI", "Risperidon tablet salut selaput 2 mg dari RSJD",
	"Salbutamol tablet 2 mg (sebagai Sulfat) | Salbutamol inhaler 100 mcg",
	"Siprofloksasin tablet 500 mg (sebagai HCl)", "Tiamin (Vit B1) tablet 50 mg (HCl/ Nitrat)",
	"Triheksifenidil 2 mg | THP 2 mg", "Vitamin B Kompleks tablet", "Zinc tablet dispersibel 20 mg",
}

func TestOnlyProductsOfOneSubstanceOverlap(t *testing.T) {
	substanceOf := map[string]int{}
	for i, line := range products {
		for name := range strings.SplitSeq(line, " | ") {
			substanceOf[name] = i
		}
	}
	for a, ofA := range substanceOf {
		for b, ofB := range substanceOf {
			if got := care.SubstanceOf(a).Overlaps(care.SubstanceOf(b)); got != (ofA == ofB) {
				t.Errorf("%q and %q overlap: %v", a, b, got)
			}
		}
	}
}
