module consensus

go 1.22
